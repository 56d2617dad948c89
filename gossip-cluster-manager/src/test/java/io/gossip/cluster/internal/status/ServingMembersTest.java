/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.internal.status.ServingMembers.Contact;
import io.gossip.cluster.internal.status.ServingMembers.Peer;
import io.gossip.cluster.internal.status.ServingMembers.Stage;
import io.gossip.cluster.internal.status.ServingMembers.Witness;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The other members are called a, b, c and so on. Each is given as its stage, its contact, and optionally seconds and a role. */
class ServingMembersTest {
    private static NodeIdentity identity(int index) {
        return new NodeIdentity(Character.toString('a' + index), 1, GossipAddress.parse("127.0.0.1:" + (index + 1)));
    }

    private static ServingMembers parse(String text) {
        String[] members = text.toUpperCase(Locale.ROOT).split(", *", -1);
        return new ServingMembers(IntStream.range(0, members.length)
                .mapToObj(index -> {
                    String[] words = members[index].split(" ", -1);
                    long millis = words.length > 2 ? 1_000 * Long.parseLong(words[2]) : 0;
                    return new Peer(
                            identity(index),
                            words.length > 3,
                            Stage.valueOf(words[0]),
                            Contact.valueOf(words[1]),
                            millis,
                            millis);
                })
                .toList());
    }

    private static String names(List<NodeIdentity> members) {
        return members.isEmpty()
                ? "-"
                : members.stream().map(NodeIdentity::nodeId).collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # the others                                                   | live | silent
            ready live                                                     | a    | -
            joining live 1                                                 | -    | -
            joining live 2                                                 | a    | -
            unknown live 100                                               | -    | -
            unanswered live 1                                              | -    | -
            unanswered live 2                                              | a    | -
            unanswered silent 5, unanswered unheard 5                      | -    | -
            ready silent 9000, unanswered live 5                           | b    | a
            ready gone, ready unheard, unknown silent                      | -    | -
            joining silent 5                                               | -    | a
            ready silent 60, ready live                                    | b    | a
            ready silent 61, ready live                                    | b    | -
            ready silent 9000                                              | -    | a
            ready silent 9000, unknown live                                | -    | a
            ready silent 900, ready silent 960, ready live                 | c    | ab
            ready silent 900, ready silent 961, ready live                 | c    | -
            ready silent 900, ready silent 900, ready live, joining live 0 | c    | -
            """)
    void membersThatHaveBeenLive(String others, String live, String silent) {
        assertThat(names(parse(others).live())).isEqualTo(live);
        assertThat(names(parse(others).silent(0))).isEqualTo(silent);
    }

    /** The witness is a. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # the others                                  | it names | and counts | with lite | unheard
            ready live, ready live                        | -        | 2          | false     | -
            ready live, ready unheard                     | -        | 1          | false     | -
            ready live, ready unheard 100                 | -        | 2          | false     | b
            ready live, ready unheard, joining live       | -        | 2          | false     | b
            ready live, ready unheard, joining live       | c        | 2          | false     | b
            ready live, ready unheard, ready live         | c        | 2          | false     | b
            ready live, ready unheard, joining live       | c        | 1          | false     | -
            ready live, unknown live, joining live        | -        | 2          | false     | b
            ready live, ready silent, joining live        | -        | 2          | false     | b
            ready live, ready gone, joining live          | -        | 2          | false     | -
            ready live, joining unheard, ready unheard    | b        | 1          | false     | b
            joining live, ready unheard                   | -        | 1          | false     | -
            ready live, ready unheard, ready live 0 lite  | -        | 2          | false     | b
            ready live, ready unheard, ready live 0 lite  | -        | 2          | true      | -
            """)
    void membersThatOnlyAWitnessSees(String others, String named, int unnamed, boolean seesLite, String unheard) {
        Witness witness = new Witness(identity(0), member -> named.contains(member.nodeId()), unnamed, seesLite);

        assertThat(names(parse(others).unheard(List.of(witness)))).isEqualTo(unheard);
    }
}
