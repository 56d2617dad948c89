/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.message.Ballot;
import io.gossip.consistent.internal.message.Founders;
import io.gossip.consistent.internal.message.Message;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members all try at once, messages are lost, late and out of order: never are there two groups. */
class FoundingTest {
    private static final Placement ANYWHERE = new Placement(member -> new MemberInfo("", member, true, false));

    private record Letter(String from, String to, Message message) {}

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void neverFoundsTwoGroups(int expected) {
        int founded = 0;
        for (int seed = 0; seed < 300; seed++) {
            Set<Founders> chosen = run(expected, new SplittableRandom(seed));
            assertThat(chosen).as("random seed %d", seed).hasSizeLessThanOrEqualTo(1);
            founded += chosen.size();
        }
        assertThat(founded).isGreaterThan(150);
    }

    @Test
    void namesAThirdVoterThatHasNotAnsweredYet() {
        Founding founding = new Founding("a", 3, 3, ANYWHERE, (to, message) -> {});
        founding.attempt(Set.of("a", "b", "c"), "group");
        Ballot ballot = new Ballot(1, "a");
        for (String member : List.of("a", "b")) {
            founding.promise(member, new Message.Promise(ballot, Ballot.NONE, null));
        }

        assertThat(founding.agree("a", new Message.Agree(ballot))).isNull();
        assertThat(founding.agree("b", new Message.Agree(ballot)))
                .isEqualTo(new Founders("group", List.of("a", "b", "c")));
    }

    private static Set<Founders> run(int expected, SplittableRandom random) {
        List<Letter> post = new ArrayList<>();
        Map<String, Founding> members = new TreeMap<>();
        for (int i = 0; i < expected; i++) {
            String name = "m" + i;
            members.put(
                    name,
                    new Founding(
                            name, expected, 3, ANYWHERE, (to, message) -> post.add(new Letter(name, to, message))));
        }
        Set<Founders> chosen = new HashSet<>();
        List<String> names = List.copyOf(members.keySet());
        for (int step = 0; step < 400; step++) {
            if (post.isEmpty() || random.nextInt(30) == 0) {
                Objects.requireNonNull(members.get(names.get(random.nextInt(expected))))
                        .attempt(members.keySet(), "group " + step);
            }
            if (post.isEmpty()) {
                continue;
            }
            Letter letter = post.remove(random.nextInt(post.size()));
            if (random.nextInt(10) != 0) {
                Founders founders = deliver(Objects.requireNonNull(members.get(letter.to)), letter);
                if (founders != null) {
                    chosen.add(founders);
                }
            }
        }
        return chosen;
    }

    private static @Nullable Founders deliver(Founding receiver, Letter letter) {
        if (letter.message instanceof Message.Prepare prepare) {
            receiver.prepare(letter.from, prepare);
        } else if (letter.message instanceof Message.Promise promise) {
            receiver.promise(letter.from, promise);
        } else if (letter.message instanceof Message.Propose propose) {
            receiver.propose(letter.from, propose);
        } else if (letter.message instanceof Message.Agree agree) {
            return receiver.agree(letter.from, agree);
        }
        return null;
    }
}
