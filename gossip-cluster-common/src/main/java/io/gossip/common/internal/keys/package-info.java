/* SPDX-License-Identifier: Apache-2.0 */
/** The reserved keys that describe the clustered event bus and the Raft group. */
@NullMarked
package io.gossip.common.internal.keys;

import org.jspecify.annotations.NullMarked;
