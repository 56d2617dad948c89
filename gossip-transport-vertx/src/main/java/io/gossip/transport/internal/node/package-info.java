/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The other modules' view of a running node: its internal operations, the faults that it observes in
 * itself, and the cluster singletons that members announce.
 */
@NullMarked
package io.gossip.transport.internal.node;

import org.jspecify.annotations.NullMarked;
