/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import java.util.List;

/** Users who log in, change their sessions and log out. No session is changed twice, so no write hides the loss of an earlier one. */
final class Users {
    /** A prime, which spreads consecutive changes over the members that wrote the sessions. */
    private static final int STRIDE = 211;

    private final SessionClient sessions;
    private final int initial;
    private final int batch;
    private int nextExisting;
    private int nextNew;

    /** Stores the initial sessions at these members, and waits until all of them have all. Later changes affect {@code batch} sessions each. */
    Users(SessionClient sessions, List<MemberHandle> members, int initial, int batch) {
        this.sessions = sessions;
        this.initial = initial;
        this.batch = batch;
        sessions.store(members, unused(initial));
        sessions.awaitAllAt(members);
    }

    /** Overwrites, removes and creates sessions at each of these members. */
    void actAt(List<MemberHandle> members) {
        for (MemberHandle member : members) {
            sessions.store(List.of(member), unchanged());
            sessions.remove(member, unchanged());
            logInAt(member);
        }
    }

    void logInAt(MemberHandle member) {
        sessions.store(List.of(member), unused(batch));
    }

    /** Takes a batch of the initial sessions. */
    List<Integer> unchanged() {
        List<Integer> numbers = SessionClient.range(nextExisting, batch);
        nextExisting += batch;
        if (nextExisting > initial) {
            throw new IllegalStateException("All " + initial + " initial sessions have been changed");
        }
        return numbers.stream().map(number -> number * STRIDE % initial).toList();
    }

    /** Takes numbers that no session has had. */
    List<Integer> unused(int count) {
        nextNew += count;
        return SessionClient.range(nextNew - count, count);
    }
}
