/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import static io.gossip.cluster.internal.maps.store.SessionValueTest.form;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.internal.maps.store.SessionValue.Change;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Explores every order in which three requests at three members load a session, write it and receive each other's writes,
 * with the product's encoding and merge. A flush may complete in any state in which its acknowledgements can have arrived.
 */
@Tag("slow")
class SessionModelTest {
    private static final int MEMBERS = 3;
    private static final QualifiedMapKey KEY = new QualifiedMapKey("sessions", "sid");
    private static final SessionValue FIRST = SessionValueTest.session(Map.of("a", form("a", "0")));

    private enum Request {
        SET("a", "1"),
        SET_OTHERWISE("a", "2"),
        SET_BACK("a", "0"),
        REMOVE("a", null),
        ADD("b", "1"),
        ADD_ANOTHER("c", "1"),
        RENEW("", null),
        LOG_OUT("", null);

        final String name;
        final @Nullable String text;

        Request(String name, @Nullable String text) {
            this.name = name;
            this.text = text;
        }

        @Nullable
        ByteBuffer after() {
            return text == null ? null : form(name, text);
        }
    }

    /** An entry with its decoded value. Equal versions have equal content. */
    private record Copy(VersionedMapEntry entry, @Nullable SessionValue value) {
        Copy(VersionedMapEntry entry) {
            this(entry, SessionFormat.decode(entry.value()));
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Copy that && entry.hasVersionOf(that.entry);
        }

        @Override
        public int hashCode() {
            return entry.checksum();
        }
    }

    /** {@code has} is the bit set of the writes that have arrived, and {@code had} what it was before the member's own. */
    private record Member(
            Copy copy,
            @Nullable List<Change> changes,
            @Nullable Copy write,
            int has,
            int had,
            boolean isConfirmed) {}

    @Test
    void threeWritersLoseNoChangeAndUndoNoLogout() {
        Request[] all = Request.values();
        long states = 0;
        // The clocks are all behind the session's, so that stamps tie, or they disagree in either direction.
        for (int skew = -1; skew <= 1; skew++) {
            for (int i = 0; i < all.length; i++) {
                for (int j = i; j < all.length; j++) {
                    for (int k = j; k < all.length; k++) {
                        Model model = new Model(List.of(all[i], all[j], all[k]), skew, SessionModelTest::merge);
                        assertThat(model.violations())
                                .as("%s, skew %s", model.requests, skew)
                                .isEmpty();
                        states += model.visited.size();
                    }
                }
            }
        }
        System.out.println("States of the session model: " + states);
    }

    @Test
    void theModelFindsThatTheLastWriteMustNotSimplyWin() {
        Model model = new Model(
                List.of(Request.SET, Request.ADD, Request.RENEW),
                1,
                (own, arrived) -> arrived.supersedes(own) ? arrived : own);

        assertThat(model.violations()).contains("an attribute has a value that was replaced");
    }

    private static VersionedMapEntry merge(VersionedMapEntry own, VersionedMapEntry arrived) {
        return Objects.requireNonNullElse(arrived.mergedInto(own), own);
    }

    private static VersionedMapEntry entry(@Nullable SessionValue value, long timestamp) {
        byte[] bytes = value == null ? null : SessionFormat.encode(value);
        return new VersionedMapEntry(KEY, bytes, timestamp, VersionedMapEntry.checksumOf(bytes), 1, 1, 1);
    }

    private static final class Model {
        final List<Request> requests;
        final Set<List<Member>> visited = new HashSet<>();
        private final int skew;
        private final BinaryOperator<VersionedMapEntry> merge;
        private final Set<String> violations = new HashSet<>();

        Model(List<Request> requests, int skew, BinaryOperator<VersionedMapEntry> merge) {
            this.requests = requests;
            this.skew = skew;
            this.merge = merge;
        }

        Set<String> violations() {
            Member first = new Member(new Copy(entry(FIRST, 1)), null, null, 0, 0, false);
            explore(new Member[] {first, first, first});
            return violations;
        }

        private void explore(Member[] state) {
            for (int i = 0; i < MEMBERS; i++) {
                completeFlush(state, i);
            }
            if (!visited.add(List.of(state))) {
                return;
            }
            for (int i = 0; i < MEMBERS; i++) {
                check(state, i);
                for (Member stepped : steps(state, i)) {
                    Member[] next = state.clone();
                    next[i] = stepped;
                    explore(next);
                }
            }
        }

        private List<Member> steps(Member[] state, int i) {
            List<Member> steps = new ArrayList<>();
            Member m = state[i];
            Request request = requests.get(i);
            SessionValue value = m.copy.value;
            if (value != null && m.changes == null) {
                ByteBuffer before = value.form(request.name);
                List<Change> changes = Objects.equals(before, request.after())
                        ? List.of()
                        : List.of(new Change(request.name, before, request.after()));
                steps.add(new Member(m.copy, changes, null, m.has, 0, false));
            } else if (value != null && m.changes != null && m.write == null) {
                if (value.conflictsWith(m.changes)) {
                    require(writersOf(state, request.name) != 0, "a write is refused without a rival");
                } else {
                    long wall = skew == 0 ? 0 : 10 + (long) skew * i;
                    long timestamp = VersionedMapEntry.nextTimestamp(m.copy.entry.timestamp(), wall);
                    Copy write = new Copy(
                            request == Request.LOG_OUT
                                    ? entry(null, timestamp).asFinal(0)
                                    : entry(value.with("id", m.changes, wall, 0), timestamp));
                    steps.add(new Member(merged(m.copy, write), m.changes, write, m.has | 1 << i, m.has, false));
                }
            }
            for (int j = 0; j < MEMBERS; j++) {
                Copy write = state[j].write;
                if (write != null && !has(m.has, j)) {
                    steps.add(new Member(
                            merged(m.copy, write), m.changes, m.write, m.has | 1 << j, m.had, m.isConfirmed));
                }
            }
            return steps;
        }

        private Copy merged(Copy own, Copy arrived) {
            return new Copy(merge.apply(own.entry, arrived.entry));
        }

        /** An acknowledgement follows the write that its sender had made before. */
        private void completeFlush(Member[] state, int i) {
            Member m = state[i];
            if (m.write == null || m.write.value == null || m.copy.value == null) {
                return;
            }
            int concurrent = concurrentWith(state, i);
            if ((concurrent & ~m.has) != 0 || !Arrays.stream(state).allMatch(other -> has(other.has, i))) {
                return;
            }
            if (m.copy.value.overrules(requireNonNull(m.changes), m.write.value.clock())) {
                require((concurrent & writersOf(state, requests.get(i).name)) != 0, "a flush fails without a rival");
            } else {
                state[i] = new Member(m.copy, m.changes, m.write, m.has, m.had, true);
            }
        }

        private void check(Member[] state, int i) {
            Member m = state[i];
            SessionValue value = m.copy.value;
            boolean knowsLogout = false;
            for (int j = 0; j < MEMBERS; j++) {
                knowsLogout |= has(m.has, j) && requests.get(j) == Request.LOG_OUT;
                SessionValue other = state[j].copy.value;
                if (j < i && state[j].has == m.has && value != null && other != null) {
                    require(value.attributes().equals(other.attributes()), "the same writes give different sessions");
                    require(
                            merged(m.copy, state[j].copy).equals(merged(state[j].copy, m.copy)),
                            "anti-entropy does not end");
                }
            }
            require(knowsLogout == (value == null), "a logout is undone, or a session is lost");
            if (value != null) {
                List.of("a", "b", "c").forEach(name -> checkAttribute(state, m.has, name, value.form(name)));
            }
        }

        private void checkAttribute(Member[] state, int arrived, String name, @Nullable ByteBuffer actual) {
            int writers = writersOf(state, name);
            int replaced = 0;
            for (int j = 0; j < MEMBERS; j++) {
                replaced |= has(writers & arrived, j) ? past(state, j) & writers : 0;
            }
            boolean isRight = (writers & arrived) == 0 && Objects.equals(actual, FIRST.form(name));
            for (int j = 0; j < MEMBERS; j++) {
                if (has(writers & ~replaced, j)) {
                    boolean stands = Objects.equals(actual, requests.get(j).after());
                    isRight |= stands;
                    if ((writers & ~arrived) == 0 && replaced == 0 && state[j].isConfirmed) {
                        require(stands, "a confirmed change has lost to a concurrent one");
                    }
                }
            }
            require(isRight, "an attribute has a value that was replaced");
        }

        private int writersOf(Member[] state, String name) {
            int writers = 0;
            for (int j = 0; j < MEMBERS; j++) {
                boolean hasChanged = state[j].write != null
                        && !requireNonNull(state[j].changes).isEmpty();
                writers |= hasChanged && requests.get(j).name.equals(name) ? 1 << j : 0;
            }
            return writers;
        }

        /** A write carries those that its member had, so it can overtake them. */
        private static int past(Member[] state, int i) {
            int writes = state[i].had;
            for (int j = 0; j < MEMBERS; j++) {
                writes |= has(state[i].had, j) ? state[j].had : 0;
            }
            return writes;
        }

        private static int concurrentWith(Member[] state, int i) {
            int writers = 0;
            for (int j = 0; j < MEMBERS; j++) {
                writers |=
                        j != i && state[j].write != null && !has(state[j].had, i) && !has(state[i].had, j) ? 1 << j : 0;
            }
            return writers;
        }

        private static boolean has(int set, int member) {
            return (set & 1 << member) != 0;
        }

        private void require(boolean holds, String violation) {
            if (!holds) {
                violations.add(violation);
            }
        }
    }
}
