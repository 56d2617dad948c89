/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A member is written as its letter, its process, and further words. A word that begins with a digit is a roster: the index, the
 * committed voters, and optionally the latest voters, the absent and the doubted members, separated by slashes.
 */
class GroupFatesTest {
    private static final String GROUP = "0-first";
    private static final String SUCCESSOR = "1-second-first";

    private static GroupFates fates(String members) {
        return new GroupFates(
                Stream.of(members.split("; *", -1)).map(GroupFatesTest::peer).toList());
    }

    private static GroupFates.Peer peer(String text) {
        List<String> words = List.of(text.split(" +", -1));
        String group = words.contains("successor") ? SUCCESSOR : words.contains("rival") ? "1-other" : GROUP;
        VoterRoster roster = words.stream()
                .filter(word -> Character.isDigit(word.charAt(0)))
                .map(word -> word.split("/", -1))
                .map(parts -> new VoterRoster(
                        group,
                        Long.parseLong(parts[0]),
                        words.contains("lost"),
                        digests(parts[1]),
                        digests(parts[Math.min(2, parts.length - 1)]),
                        digests(parts.length > 3 ? parts[3] : ""),
                        words.contains("remembers") ? List.of(VoterRoster.digest(GROUP)) : List.of(),
                        digests(parts.length > 4 ? parts[4] : "")))
                .findFirst()
                .orElse(null);
        return new GroupFates.Peer(
                words.get(0),
                GroupFates.State.valueOf(words.get(1).toUpperCase(Locale.ROOT)),
                group + (words.contains("votes") ? " voter" : ""),
                words.contains("lite"),
                words.contains("durable"),
                words.contains("patient") ? 20_000 : 5_000,
                roster);
    }

    private static List<String> digests(String letters) {
        return letters.chars()
                .mapToObj(letter -> VoterRoster.digest(Character.toString(letter)))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # has ended, members
            true,  a replaced 1/abc; b replaced; c replaced
            true,  a replaced 1/abc; b left; c silent votes
            true,  a replaced 1/abc; b replaced
            true,  a left 1/a
            false, a replaced; b replaced; c replaced
            false, a replaced 1/abc; b silent votes; c silent votes
            false, a replaced 1/abc
            false, a left 1/ab; b silent votes
            false, a replaced 1/abcd; b replaced; c silent votes; d silent votes
            # a voter that may have the log
            false, a replaced 1/abc; b replaced; c live votes
            false, a replaced 1/abc; b replaced; c missed votes
            true,  a replaced 1/abc/abc/c; b replaced; c missed votes
            false, a replaced; b replaced; c live votes 1/abc lost
            # the last configurations count
            false, a replaced 1/abc; b replaced 2/bcd; c silent votes; d silent votes
            false, a left 1/abc/bc; b left 1/abc; c silent votes
            false, a left 1/abc; b left 1/abc; c silent votes 1/abc/abcd; d silent
            true,  x missed votes 1/abx; a left 3/abc; b left 3/abc; c left 3/abc
            # other silent members may have become voters
            false, a replaced 1/abc; b replaced; c replaced; d silent
            false, a left 1/abc; b left; c left; d silent votes
            false, a replaced 1/abc/abc/d; b replaced 2/abc; c replaced; d silent
            true,  a replaced 1/abc/abc/d; b replaced; c replaced; d silent
            true,  a replaced 1/abc; b replaced; c replaced; d silent lite
            true,  a replaced 1/abc; b replaced; c replaced; d live
            true,  a left 1/abc; b left 1/abc; c silent votes; d silent
            # another member has seen the evidence, unless a voter without a roster contradicts it
            true,  a silent votes; b silent votes; c left 1/abc lost
            false, a silent votes 2/abd; b silent votes; c left 1/abc lost
            false, a replaced; b replaced; c left 1/abc lost; d silent votes
            false, a left 1/abc; b left 1/abc; c left 1/abc; d silent votes
            # another member has seen the voters end, beside members that may have become voters
            true,  x live 1/abc/abc//d; d replaced
            true,  x live 1/abc/abc//de; y left 1/abc/abc/d/e; e left
            false, x live 1/abc/abc//d; d silent
            false, x live 1/abc/abc//d
            false, x live 1/abc/abc//de; d replaced
            false, x live 1/abc/abc//d; d replaced; e silent
            false, x live 1/abc/abc//d; d replaced; c live votes
            false, x live 1/abc/abc//d; d replaced; c silent votes 1/abc/abce
            # directories
            false, a replaced 1/abc; b replaced; c replaced durable
            false, a left 1/abc; b left 1/abc; c left 1/abc; d replaced durable
            # other groups
            true,  a silent votes 1/abc; b silent votes; c left successor 1/c
            false, a live votes 1/abc; b silent votes; c left successor 1/c
            false, a silent votes 1/abc; b silent votes; c silent successor votes 1/c
            false, a silent votes 1/abc; b silent votes; c left rival 1/c
            true,  a silent votes; c left rival 1/c remembers
            false, a live votes; c left rival 1/c remembers
            """)
    void aGroupHasEndedOnlyOnCertainEvidence(boolean hasEnded, String members) {
        assertThat(fates(members).hasEnded(GROUP)).isEqualTo(hasEnded);
    }

    @Test
    void theEndOfAGroupSaysNothingAboutItsSuccessor() {
        assertThat(fates("a left 1/a; b silent successor votes").hasEnded(SUCCESSOR))
                .isFalse();
    }

    @Test
    void onlyTheAbsentMembersOfAGroupThatHasEndedAreWrittenOff() {
        assertThat(fates("a left 1/a/a/x; x silent; y silent").writtenOff()).containsExactly("x");
        assertThat(fates("a silent votes 1/a/a/x; x silent").writtenOff()).isEmpty();
    }

    @Test
    void theNewsOfALossWritesOffAllButTheVotersThatMayHaveTheLog() {
        VoterRoster loss = fates("a replaced 1/abc/abc/x; b replaced; c silent votes; d live; e replaced")
                .loss(GROUP)
                .orElseThrow();

        assertThat(loss.isLost()).isTrue();
        assertThat(loss.absent()).containsExactlyInAnyOrderElementsOf(digests("abex"));
        assertThat(fates("a replaced 1/abc; b silent votes; c live votes").loss(GROUP))
                .isEmpty();
    }

    @Test
    void theNewsOfAnEndedMajorityNamesTheMembersThatMayHaveBecomeVoters() {
        VoterRoster news = fates("a replaced 1/abc; b replaced; c live votes; d silent")
                .loss(GROUP)
                .orElseThrow();

        assertThat(news.isLost()).isFalse();
        assertThat(news.doubted()).isEqualTo(digests("d"));
        assertThat(news.absent()).doesNotContainAnyElementsOf(digests("d"));
    }

    @Test
    void aMemberWithoutAGroupReportsTheLastLossOfALineage() {
        assertThat(fates("a left 1/a; b left successor 1/b; c silent successor lite")
                        .loss(null))
                .map(VoterRoster::group)
                .contains(SUCCESSOR);
    }

    @ParameterizedTest
    @CsvSource({
        "a left 1/a; x silent lite; y silent lite patient, 20000",
        "a left 1/a; x silent lite; y live patient; z replaced patient, 5000",
        "a silent votes 1/a; y silent lite patient, 0"
    })
    void silentMembersOfAnEndedGroupMayHoldLocksForTheirOwnLeases(String members, long millis) {
        assertThat(fates(members).silentLeaseMillis()).isEqualTo(millis);
    }

    @Test
    void aRosterIsReadAsItWasWritten() {
        VoterRoster roster = new VoterRoster(
                SUCCESSOR, 7, true, digests("ab"), digests("abc"), List.of(), digests("g"), digests("d"));

        assertThat(VoterRoster.read(roster.write())).contains(roster);
        assertThat(VoterRoster.digest("a")).isEqualTo(Long.toUnsignedString(0x02c0bdbf481420f8L, 36));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "0-g 1 open a a a a", "0-g x open a a a a a", "0-g 1 gone a a a a a", "0-g 1 open A a a a a"
            })
    void aMalformedRosterIsIgnored(String value) {
        assertThat(VoterRoster.read(value)).isEmpty();
    }
}
