/* SPDX-License-Identifier: Apache-2.0 */
/** Internal: immutable sorted tables that share what a change leaves as it is. */
@NullMarked
package io.gossip.eventbus.internal.table;

import org.jspecify.annotations.NullMarked;
