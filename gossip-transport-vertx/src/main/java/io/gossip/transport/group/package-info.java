/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The status of the Raft group and of singletons, and operator actions on the group, without a dependency on
 * {@code gossip-consistent}.
 */
@NullMarked
package io.gossip.transport.group;

import org.jspecify.annotations.NullMarked;
