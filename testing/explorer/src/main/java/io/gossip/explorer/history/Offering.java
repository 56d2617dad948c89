/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

/** A time for which a process offered a service. Its own member may list it from {@link #possible} to {@link #gone}, and must from {@link #due} to {@link #ending}, unless it is drained. */
public final class Offering {
    public final Life life;
    public final String name;
    public final int port;
    public final String version;
    public final double possible;

    /** When its consumer was registered, if it began with that. */
    public double registered = History.NEVER;

    public double due = History.NEVER;
    public double ending = History.NEVER;
    public double gone = History.NEVER;

    public Offering(Life life, String name, int port, String version, double possible) {
        this.life = life;
        this.name = name;
        this.port = port;
        this.version = version;
        this.possible = possible;
    }

    /** Records that it ends within an interval, unless it has ended before. */
    public void end(double earliest, double latest) {
        ending = Math.min(ending, earliest);
        gone = Math.min(gone, latest);
    }

    public boolean isDue(double from, double to) {
        return Math.max(due, life.deployed) <= from
                && to < Math.min(ending, life.leaving)
                && life.drains.stream().noneMatch(drain -> drain.mayHide(name, from, to));
    }

    public boolean isPossible(double from, double to) {
        return possible <= to
                && from <= Math.min(gone, life.ended)
                && life.drains.stream().noneMatch(drain -> drain.hides(name, from, to));
    }

    public String address() {
        return life.address + ":" + port;
    }

    public Lookup.Entry entry() {
        return new Lookup.Entry(life, name, address(), version);
    }
}
