/* SPDX-License-Identifier: Apache-2.0 */
/** The Raft log on disk, and backups. {@code docs/internals/storage-format.md} specifies their bytes. */
@NullMarked
package io.gossip.consistent.internal.storage;

import org.jspecify.annotations.NullMarked;
