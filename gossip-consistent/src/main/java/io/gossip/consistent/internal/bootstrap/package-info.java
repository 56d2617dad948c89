/* SPDX-License-Identifier: Apache-2.0 */
/** Bootstraps the Raft group: a majority of the expected members agrees on its initial voters. */
@NullMarked
package io.gossip.consistent.internal.bootstrap;

import org.jspecify.annotations.NullMarked;
