/* SPDX-License-Identifier: Apache-2.0 */
/** The faults that a node observes in itself. */
@NullMarked
package io.gossip.transport.internal.health;

import org.jspecify.annotations.NullMarked;
