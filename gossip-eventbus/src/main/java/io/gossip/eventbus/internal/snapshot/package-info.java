/* SPDX-License-Identifier: Apache-2.0 */
/** The immutable sorted tables behind a cluster snapshot, which share unchanged parts between versions. */
@NullMarked
package io.gossip.eventbus.internal.snapshot;

import org.jspecify.annotations.NullMarked;
