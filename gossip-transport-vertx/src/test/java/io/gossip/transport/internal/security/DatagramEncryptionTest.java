/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Members that seal what they send, without a network. */
class DatagramEncryptionTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String CLUSTER = "cluster-a";

    private final Random random = new Random(7);
    private final SharedSecret old = SharedSecret.of(SharedSecret.create(random));
    private final SharedSecret next = SharedSecret.of(SharedSecret.create(random));
    private final Map<GossipAddress, Member> listeners = new HashMap<>();
    private final Deque<Way> underWay = new ArrayDeque<>();
    private final List<Way> recorded = new ArrayList<>();
    private int lastPort;

    private record Way(byte[] datagram, GossipAddress from, GossipAddress to) {}

    /** One start of a member. */
    private final class Member implements DatagramEncryption.Outlet {
        GossipAddress address;
        final DatagramEncryption seal;
        final List<String> heard = new ArrayList<>();
        final List<DatagramRejection> refused = new ArrayList<>();

        Member(GossipAddress address, DatagramEncryption seal) {
            this.address = address;
            this.seal = seal;
            listeners.put(address, this);
        }

        void say(String text, Member to) {
            send(seal.encrypt(text.getBytes(StandardCharsets.UTF_8)), to.address);
        }

        @Override
        public void opened(byte[] message, GossipAddress source) {
            heard.add(new String(message, StandardCharsets.UTF_8));
        }

        @Override
        public void send(byte[] sealed, GossipAddress target) {
            Way way = new Way(sealed, address, target);
            underWay.add(way);
            recorded.add(way);
        }

        @Override
        public void refused(DatagramRejection why) {
            refused.add(why);
        }
    }

    private Member member(String cluster, int mostStarts, SharedSecret... secrets) {
        return new Member(
                GossipAddress.parse("10.0.0.1:" + ++lastPort),
                new DatagramEncryption(cluster, List.of(secrets), random, mostStarts));
    }

    private Member member(SharedSecret... secrets) {
        return member(CLUSTER, 100, secrets);
    }

    private void deliver() {
        while (!underWay.isEmpty()) {
            arrive(underWay.remove());
        }
    }

    private void arrive(Way way) {
        Member receiver = Objects.requireNonNull(listeners.get(way.to()));
        receiver.seal.open(way.datagram(), way.from(), receiver);
    }

    /** The vectors of the documents, made by another program. */
    @Test
    void sealsAsTheProtocolSays() {
        SharedSecret secret = SharedSecret.of(
                HEX.formatHex(HEX.parseHex("000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f")));
        DatagramCipher ciphers = new DatagramCipher(CLUSTER, numberFrom(0), List.of(secret));

        assertThat(secret.name()).isEqualTo("16f9083d");
        assertThat(HEX.formatHex(ciphers.encrypt((byte) 0, HEX.parseHex("53b0000200"))))
                .isEqualTo("5ea10016f9083d000102030405060708090a0b0c0d0e0f0100000000000000"
                        + "0d4799547d787fd477de198dd831d6b4058a926578");
        byte[] question = ByteBuffer.allocate(32).put(numberFrom(16).bytes()).array();
        assertThat(HEX.formatHex(ciphers.encrypt((byte) 1, question)))
                .isEqualTo("5ea10116f9083d000102030405060708090a0b0c0d0e0f0200000000000000"
                        + "e179dbadae1cd05c7b075ba77fd2aeff37b52df9490ca25dbf19f5a7dee4a6e0"
                        + "54c2944ce9b4e13282fa4e9b3d2aacaa");
    }

    private static Random128 numberFrom(int first) {
        ByteBuffer bytes = ByteBuffer.allocate(16);
        for (int i = 0; i < 16; i++) {
            bytes.put((byte) (first + i));
        }
        return Random128.read(bytes.flip());
    }

    @Test
    void oneMessageIsSealedOnceForSeveralAndAnewForWhoHasItOrWithAnotherSecret() {
        Member a = member(old);
        Member b = member(old);
        Member c = member(old);
        byte[] message = "all".getBytes(StandardCharsets.UTF_8);

        for (Member to : List.of(b, c, b)) {
            a.send(a.seal.encrypt(message, to.address), to.address);
        }
        deliver();
        a.seal.rotateKeys(List.of(next));

        assertThat(recorded.get(1).datagram()).isEqualTo(recorded.get(0).datagram());
        assertThat(b.heard).containsExactly("all", "all");
        assertThat(c.heard).containsExactly("all");
        assertThat(DatagramEncryption.secretOf(a.seal.encrypt(message, c.address)))
                .isEqualTo(next.name());
    }

    @Test
    void theCipherOfAnotherMemberOnTheThreadOpensNothingForWhoHasRemovedItsSecret() {
        Member former = member(old);
        Member lagging = member(old);
        Member rotated = member(old);
        for (String text : List.of("one", "two")) {
            former.say(text, lagging);
            former.say(text, rotated);
            deliver();
        }

        rotated.seal.rotateKeys(List.of(next));
        former.say("three", lagging);
        former.say("three", rotated);
        deliver();

        assertThat(lagging.heard).containsExactly("one", "two", "three");
        assertThat(rotated.heard).containsExactly("one", "two");
        assertThat(rotated.refused).containsExactly(DatagramRejection.UNKNOWN_SECRET);
    }

    @Test
    void aStartThatBeginsLikeAKnownOneIsNotTakenForIt() {
        PeerSessions starts = new PeerSessions(10, random);
        GossipAddress address = GossipAddress.parse("10.0.0.1:1");
        Random128 known = new Random128(1, 1);
        Random128 alike = new Random128(1, 2);
        Random128 answered = starts.number(known, address);
        starts.met(known, 1, address);
        assertThat(starts.find(alike)).isNull();

        starts.met(alike, 1, address);

        assertThat(starts.find(known)).isNull();
        assertThat(starts.number(known, address)).isNotEqualTo(answered);
    }

    @Test
    void theFirstWordsCountWhenTheirSenderHasAnswered() {
        Member a = member(old);
        Member b = member(old);
        a.say("one", b);
        a.say("two", b);
        arrive(underWay.remove());
        assertThat(b.heard).isEmpty();

        deliver();
        assertThat(b.heard).containsExactly("one", "two");

        int sent = recorded.size();
        b.say("three", a);
        deliver();
        assertThat(a.heard).containsExactly("three");
        assertThat(recorded).as("both have met: nobody asks again").hasSize(sent + 1);
    }

    @Test
    void addsAsManyBytesAsItSays() {
        assertThat(member(old).seal.encrypt(new byte[1_000])).hasSize(1_000 + DatagramEncryption.BYTES);
    }

    @Test
    void nobodyReadsWithoutTheSecretOfTheCluster() {
        Member a = member(old);
        Member other = member(next);
        Member elsewhere = member("cluster-b", 100, old);
        a.say("hello", other);
        a.say("hello", elsewhere);
        deliver();
        assertThat(other.heard).isEmpty();
        assertThat(other.refused).containsExactly(DatagramRejection.UNKNOWN_SECRET);
        assertThat(elsewhere.heard).isEmpty();
        assertThat(elsewhere.refused).containsExactly(DatagramRejection.NOT_OPENED);
        assertThat(recorded).as("and nobody is answered").hasSize(2);
    }

    @Test
    void whatWasChangedOnTheWayIsDropped() {
        Member a = member(old);
        Member b = member(old);
        a.say("hello", b);
        deliver();
        byte[] sealed = a.seal.encrypt(new byte[] {1, 2, 3});
        for (int bit = 0; bit < sealed.length * 8; bit++) {
            byte[] changed = sealed.clone();
            changed[bit / 8] ^= (byte) (1 << (bit % 8));
            if (DatagramEncryption.isEncrypted(changed)) {
                b.seal.open(changed, a.address, b);
            }
        }
        for (int length = 2; length < sealed.length; length++) {
            b.seal.open(Arrays.copyOf(sealed, length), a.address, b);
        }
        assertThat(b.heard).containsExactly("hello");
        assertThat(b.refused).doesNotContain(DatagramRejection.REPLAYED);

        b.seal.open(sealed, a.address, b);
        assertThat(b.heard).hasSize(2);
    }

    @Test
    void nothingCountsTwice() {
        Member a = member(old);
        Member b = member(old);
        for (int i = 0; i < 200; i++) {
            a.say("word " + i, b);
            b.say("word " + i, a);
            deliver();
        }
        int sent = recorded.size();
        List.copyOf(recorded).forEach(this::arrive);
        deliver();
        assertThat(a.heard).hasSize(200);
        assertThat(b.heard).hasSize(200);
        assertThat(recorded).hasSize(sent);
    }

    /** Else who listens could have answers sent to anybody, by playing to one member what another one said to a third. */
    @Test
    void whatComesFromElsewhereCountsWhenItsSenderAnswersThere() {
        Member a = member(old);
        Member b = member(old);
        Member other = member(old);
        a.say("hello", b);
        deliver();
        b.seal.open(a.seal.encrypt(new byte[] {'?'}), other.address, b);
        deliver();
        assertThat(b.heard).containsExactly("hello");

        a.address = GossipAddress.parse("10.0.0.2:1");
        listeners.put(a.address, a);
        a.say("I moved", b);
        deliver();
        int sent = recorded.size();
        a.say("and stay", b);
        deliver();
        assertThat(b.heard).containsExactly("hello", "I moved", "and stay");
        assertThat(recorded).as("nobody asks again").hasSize(sent + 1);
    }

    @Test
    void afterARestartWhatWasSaidBeforeDoesNotCount() {
        Member a = member(old);
        Member b = member(old);
        for (int i = 0; i < 200; i++) {
            a.say("word " + i, b);
            deliver();
        }
        List<Way> yesterday = List.copyOf(recorded);
        Member again = new Member(b.address, new DatagramEncryption(CLUSTER, List.of(old), random));

        yesterday.forEach(this::arrive);
        deliver(); // a is asked, and answers: what it said long ago is old all the same
        assertThat(again.heard).hasSizeLessThan(ReplayWindow.WIDTH).doesNotContain("word 0", "word 100");

        Member afterA = new Member(a.address, new DatagramEncryption(CLUSTER, List.of(old), random));
        Member third = new Member(b.address, new DatagramEncryption(CLUSTER, List.of(old), random));
        yesterday.forEach(this::arrive);
        deliver();
        assertThat(third.heard).as("of somebody who is gone nothing counts").isEmpty();
        assertThat(afterA.heard).isEmpty();
    }

    @Test
    void whoIsForgottenIsAskedAnewAndOldAnswersDoNotHelp() {
        Member b = member(CLUSTER, 2, old);
        Member gone = member(old);
        gone.say("long ago", b);
        deliver();
        List<Way> yesterday = List.copyOf(recorded);
        listeners.put(gone.address, member(old)); // it ended, somebody else is there
        for (int i = 0; i < 5; i++) {
            member(old).say("hello " + i, b);
            deliver();
        }
        yesterday.stream().filter(way -> way.to().equals(b.address)).forEach(this::arrive);
        deliver();
        assertThat(b.heard).containsExactly("long ago", "hello 0", "hello 1", "hello 2", "hello 3", "hello 4");
    }

    @Test
    void secretsChangeMemberAfterMember() {
        List<Member> all = List.of(member(old), member(old), member(old));
        List<List<SharedSecret>> steps =
                List.of(List.of(old, next), List.of(next, old), List.of(next), List.of(next, old), List.of(old, next));
        int rounds = 0;
        for (List<SharedSecret> step : steps) {
            for (Member changing : all) {
                changing.seal.rotateKeys(step);
                for (Member from : all) {
                    all.forEach(to -> from.say("hello", to));
                }
                deliver();
                rounds++;
            }
        }
        for (Member member : all) {
            assertThat(member.heard).hasSize(2 * rounds);
            assertThat(member.refused)
                    .as("but its own")
                    .containsOnly(DatagramRejection.REPLAYED)
                    .hasSize(rounds);
        }
        all.get(0).seal.rotateKeys(List.of(next));
        all.get(0).say("no more", all.get(1));
        all.get(1).seal.rotateKeys(List.of(old));
        deliver();
        assertThat(all.get(1).heard).doesNotContain("no more");
    }

    @Test
    void strangersMakeItKeepLittle() {
        UnverifiedMessages held = new UnverifiedMessages(10_000);
        GossipAddress source = GossipAddress.parse("10.0.0.1:1");
        RandomGenerator starts = new Random(1);
        Random128 last = Random128.NONE;
        for (int i = 0; i < 1_000; i++) {
            last = Random128.of(starts);
            held.add(new UnverifiedMessages.Message(last, 1, new byte[900], source));
        }
        assertThat(held.take(last, source)).hasSize(1);
        assertThat(held.size()).isLessThan(10);
    }
}
