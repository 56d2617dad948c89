/* SPDX-License-Identifier: Apache-2.0 */
/** The sizing of arrays that are indexed by member slot. */
@NullMarked
package io.gossip.core.internal.slots;

import org.jspecify.annotations.NullMarked;
