/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.law;

/**
 * The totals of one run's invariant waivers: how many took effect, and for how long.
 *
 * @param waivers the number of waivers that took effect, including those for the whole run
 * @param memberSeconds the virtual time during which at least one invariant was waived for a member or for one of its earlier
 *     generations, summed over all members
 */
public record RunWaiverTotals(long waivers, double memberSeconds) {
    /** The usage of a run that waived nothing. */
    public static final RunWaiverTotals NONE = new RunWaiverTotals(0, 0);
}
