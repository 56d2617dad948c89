/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The member list: who is admitted, who is live, and the lifecycle of members (joined, live, dead, left, retired and removed).
 *
 * <p><b>Admission.</b> Without authentication, anyone can send a digest that invents members, and a small request with a
 * forged source address could make this node flood a third party. An unverified sender therefore speaks only for itself,
 * and what it can make this node store, relay and send is bounded. A member counts like the others only after a trusted
 * source has introduced it, or after its direct heartbeats have made it live. The underlying tables are in {@code
 * io.gossip.core.admission}.
 *
 * <p><b>Failure detection.</b> This package records heartbeat arrivals, probes suspects, and declares members live or
 * dead. The phi accrual detector itself is in {@code io.gossip.core.detection}.
 */
@NullMarked
package io.gossip.core.internal.membership;

import org.jspecify.annotations.NullMarked;
