/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Admission control for unverified senders: who becomes a member, whose responses are accepted, and how much is sent in
 * reply.
 *
 * <p>Without authentication, anyone can send a digest that invents members, and a small request with a forged source
 * address could make this node flood a third party. An unverified sender therefore speaks only for itself, and what it
 * can make this node store, relay and send is bounded. A member counts like the others only after a trusted source has
 * introduced it, or after its direct heartbeats have made it live. The underlying tables are in {@code
 * io.gossip.core.admission}.
 */
@NullMarked
package io.gossip.core.internal.admission;

import org.jspecify.annotations.NullMarked;
