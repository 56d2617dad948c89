/* SPDX-License-Identifier: Apache-2.0 */
/** A simulated disk, which tells flushed data from unflushed data. */
@NullMarked
package io.gossip.junit.internal.disk;

import org.jspecify.annotations.NullMarked;
