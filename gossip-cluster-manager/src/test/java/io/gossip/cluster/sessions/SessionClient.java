/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.sessions.MemberHandle.PutResult;
import io.gossip.cluster.sessions.SessionModel.Guarantee;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Writes sessions at members, records the writes in a {@link SessionModel}, and compares reads with it. It is thread-safe. */
final class SessionClient {
    /** The size of an ordinary session. */
    static final int BYTES = 1_000;

    private static final int WRITES_PER_COMMAND = 200;
    private static final int MAX_REPORTED = 10;

    private final SessionModel model = new SessionModel();
    private final Set<Integer> awaited = ConcurrentHashMap.newKeySet();

    static List<Integer> range(int from, int count) {
        return IntStream.range(from, from + count).boxed().toList();
    }

    SessionModel model() {
        return model;
    }

    /** Writes the next version of each session, all at once. */
    CompletableFuture<PutResult> put(MemberHandle writer, List<Integer> sessions, int bytes) {
        List<Integer> versions = sessions.stream().map(model::beginWrite).toList();
        return writer.put(sessions, versions, bytes).thenApply(result -> {
            for (int i = 0; i < sessions.size(); i++) {
                if (result.failures().get(i).isEmpty()) {
                    model.writeSucceeded(sessions.get(i), versions.get(i), result.acknowledged());
                }
            }
            return result;
        });
    }

    /** Writes one session, and returns the outcome. */
    PutResult putOne(MemberHandle writer, int session, int bytes) {
        return Await.result("put at " + writer, put(writer, List.of(session), bytes));
    }

    /** Writes ordinary sessions at these members in parallel, and returns the failures by session. */
    Map<Integer, String> tryStore(List<MemberHandle> writers, List<Integer> sessions) {
        Map<Integer, String> failures = new HashMap<>();
        int perRound = WRITES_PER_COMMAND * writers.size();
        for (int from = 0; from < sessions.size(); from += perRound) {
            List<Integer> round = sessions.subList(from, Math.min(sessions.size(), from + perRound));
            List<List<Integer>> batches = new ArrayList<>();
            List<CompletableFuture<PutResult>> results = new ArrayList<>();
            for (int w = 0; w < writers.size(); w++) {
                batches.add(round.subList(w * round.size() / writers.size(), (w + 1) * round.size() / writers.size()));
                results.add(put(writers.get(w), batches.get(w), BYTES));
            }
            for (int w = 0; w < writers.size(); w++) {
                List<String> outcomes =
                        Await.result("put at " + writers.get(w), results.get(w)).failures();
                for (int i = 0; i < outcomes.size(); i++) {
                    if (!outcomes.get(i).isEmpty()) {
                        failures.put(batches.get(w).get(i), outcomes.get(i));
                    }
                }
            }
        }
        return failures;
    }

    /** Writes ordinary sessions at these members in parallel, and asserts that all writes succeed. */
    void store(List<MemberHandle> writers, List<Integer> sessions) {
        Map<Integer, String> failures = tryStore(writers, sessions);
        assertThat(failures.values().stream().distinct().limit(MAX_REPORTED))
                .as("%d of %d writes at %s failed", failures.size(), sessions.size(), writers)
                .isEmpty();
    }

    void remove(MemberHandle writer, List<Integer> sessions) {
        writer.remove(sessions);
        sessions.forEach(model::expectAbsent);
    }

    /** Asserts that the first read returns every write that all members acknowledged, or a later one. */
    void assertAcknowledgedWritesAt(MemberHandle reader, List<Integer> sessions) {
        assertNone(reader, violations(reader, sessions, Guarantee.ACKNOWLEDGED));
    }

    /** Asserts that the first read at each of these members returns every successful write and removal of these sessions. */
    void assertSuccessfulWritesAt(List<MemberHandle> readers, List<Integer> sessions) {
        readers.forEach(reader -> assertNone(reader, violations(reader, sessions, Guarantee.SUCCEEDED)));
    }

    /** Waits until a member has every successful write and removal of these sessions. */
    void awaitSuccessfulWritesAt(MemberHandle reader, List<Integer> sessions) {
        awaited.addAll(violations(reader, sessions, Guarantee.SUCCEEDED).keySet());
        Await.until(() -> {
            Map<Integer, Integer> violations = violations(reader, List.copyOf(awaited), Guarantee.SUCCEEDED);
            awaited.retainAll(violations.keySet());
            assertNone(reader, violations);
        });
    }

    /** Waits until these members have every successful write and removal. */
    void awaitAllAt(List<MemberHandle> readers) {
        readers.forEach(reader -> awaitSuccessfulWritesAt(reader, model.sessions()));
    }

    /** Returns whether a check waits for this session. Overwriting it would hide a lost write. */
    boolean isAwaited(int session) {
        return awaited.contains(session);
    }

    /** Returns the versions that were read and that the model does not allow, by session. */
    private Map<Integer, Integer> violations(MemberHandle reader, List<Integer> sessions, Guarantee guarantee) {
        List<IntPredicate> allowed = sessions.stream()
                .map(session -> model.beginRead(session, guarantee))
                .toList();
        List<Integer> versions = reader.get(sessions);
        Map<Integer, Integer> violations = new HashMap<>();
        for (int i = 0; i < sessions.size(); i++) {
            if (versions.get(i) == SessionValues.CORRUPT) { // Not an assertion, because a wait would retry that.
                throw new IllegalStateException("Session " + sessions.get(i) + " is corrupt at " + reader);
            }
            if (!allowed.get(i).test(versions.get(i))) {
                violations.put(sessions.get(i), versions.get(i));
            }
        }
        return violations;
    }

    private void assertNone(MemberHandle reader, Map<Integer, Integer> violations) {
        assertThat(violations.entrySet().stream()
                        .limit(MAX_REPORTED)
                        .map(read -> "session " + read.getKey() + ": read version " + read.getValue() + "; "
                                + model.describe(read.getKey())))
                .as("%d sessions are wrong at %s (version 0 means absent)", violations.size(), reader)
                .isEmpty();
    }
}
