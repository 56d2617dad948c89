/* SPDX-License-Identifier: Apache-2.0 */
/** Tests that run the Java blocks of the manual, which quotes them. */
@NullMarked
package io.gossip.examples.manual;

import org.jspecify.annotations.NullMarked;
