/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of the module as a whole. */
@NullMarked
package io.gossip.config;

import org.jspecify.annotations.NullMarked;
