/* SPDX-License-Identifier: Apache-2.0 */
/** Eager push: sends updates immediately instead of waiting for the next gossip round. */
@NullMarked
package io.gossip.core.internal.eagerpush;

import org.jspecify.annotations.NullMarked;
