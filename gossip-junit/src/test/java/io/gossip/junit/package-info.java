/* SPDX-License-Identifier: Apache-2.0 */
@NullMarked
package io.gossip.junit;

import org.jspecify.annotations.NullMarked;
