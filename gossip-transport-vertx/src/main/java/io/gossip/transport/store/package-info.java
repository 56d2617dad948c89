/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The persisted state of a node, and the interface for stores that keep it. {@code gossip-persistence} has the
 * implementation on disk.
 */
@NullMarked
package io.gossip.transport.store;

import org.jspecify.annotations.NullMarked;
