/* SPDX-License-Identifier: Apache-2.0 */
/** Internal: types that the cluster manager shares with the modules that show its state or store its values. Not API. */
@NullMarked
package io.gossip.transport.bus;

import org.jspecify.annotations.NullMarked;
