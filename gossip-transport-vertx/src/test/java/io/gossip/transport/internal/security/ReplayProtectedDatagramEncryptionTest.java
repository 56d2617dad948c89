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

/** Tests datagram encryption between simulated members, without a network. */
class ReplayProtectedDatagramEncryptionTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String CLUSTER = "cluster-a";

    private final Random random = new Random(7);
    private final SharedSecret old = SharedSecret.of(SharedSecret.create(random));
    private final SharedSecret next = SharedSecret.of(SharedSecret.create(random));
    private final Map<GossipAddress, Member> listeners = new HashMap<>();
    private final Deque<Packet> inFlight = new ArrayDeque<>();
    private final List<Packet> recorded = new ArrayList<>();
    private int lastPort;

    private record Packet(byte[] datagram, GossipAddress from, GossipAddress to) {}

    /** One session of a member. */
    private final class Member implements ReplayProtectedDatagramEncryption.Sink {
        GossipAddress address;
        final ReplayProtectedDatagramEncryption encryption;
        final List<String> received = new ArrayList<>();
        final List<DatagramRejectionReason> rejected = new ArrayList<>();

        Member(GossipAddress address, ReplayProtectedDatagramEncryption encryption) {
            this.address = address;
            this.encryption = encryption;
            listeners.put(address, this);
        }

        void sendText(String text, Member to) {
            send(encryption.encrypt(text.getBytes(StandardCharsets.UTF_8)), to.address);
        }

        @Override
        public void decrypted(byte[] message, GossipAddress source) {
            received.add(new String(message, StandardCharsets.UTF_8));
        }

        @Override
        public void send(byte[] encrypted, GossipAddress target) {
            Packet packet = new Packet(encrypted, address, target);
            inFlight.add(packet);
            recorded.add(packet);
        }

        @Override
        public void rejected(DatagramRejectionReason reason) {
            rejected.add(reason);
        }

        @Override
        public void usesOtherSecret() {} // WrongSecretTest shows its effect
    }

    private Member member(String cluster, int maxSessions, SharedSecret... secrets) {
        return new Member(
                GossipAddress.parse("10.0.0.1:" + ++lastPort),
                new ReplayProtectedDatagramEncryption(cluster, List.of(secrets), random, maxSessions));
    }

    private Member member(SharedSecret... secrets) {
        return member(CLUSTER, 100, secrets);
    }

    private void deliver() {
        while (!inFlight.isEmpty()) {
            arrive(inFlight.remove());
        }
    }

    private void arrive(Packet packet) {
        Member receiver = Objects.requireNonNull(listeners.get(packet.to()));
        receiver.encryption.decrypt(packet.datagram(), packet.from(), receiver);
    }

    /** The test vectors of the protocol reference, which an independent program computed. */
    @Test
    void matchesTheTestVectorsOfTheProtocol() {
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
    void sharesCiphertextAmongTargetsUntilOneRepeatsOrTheKeyChanges() {
        Member a = member(old);
        Member b = member(old);
        Member c = member(old);
        byte[] message = "all".getBytes(StandardCharsets.UTF_8);

        for (Member to : List.of(b, c, b)) {
            a.send(a.encryption.encrypt(message, to.address), to.address);
        }
        deliver();
        a.encryption.rotateKeys(List.of(next));

        assertThat(recorded.get(1).datagram()).isEqualTo(recorded.get(0).datagram());
        assertThat(b.received).containsExactly("all", "all");
        assertThat(c.received).containsExactly("all");
        assertThat(ReplayProtectedDatagramEncryption.secretOf(a.encryption.encrypt(message, c.address)))
                .isEqualTo(next.name());
    }

    @Test
    void sharedCipherDoesNotDecryptForMemberThatRemovedTheSecret() {
        Member former = member(old);
        Member lagging = member(old);
        Member rotated = member(old);
        for (String text : List.of("one", "two")) {
            former.sendText(text, lagging);
            former.sendText(text, rotated);
            deliver();
        }

        rotated.encryption.rotateKeys(List.of(next));
        former.sendText("three", lagging);
        former.sendText("three", rotated);
        deliver();

        assertThat(lagging.received).containsExactly("one", "two", "three");
        assertThat(rotated.received).containsExactly("one", "two");
        assertThat(rotated.rejected).containsExactly(DatagramRejectionReason.UNKNOWN_SECRET);
    }

    @Test
    void distinguishesSessionIdsWithTheSameFirstHalf() {
        VerifiedPeerSessionTable sessions = new VerifiedPeerSessionTable(10, random);
        GossipAddress address = GossipAddress.parse("10.0.0.1:1");
        Random128 known = new Random128(1, 1);
        Random128 alike = new Random128(1, 2);
        Random128 answered = sessions.challengeFor(known, address);
        sessions.verified(known, 1, address);
        assertThat(sessions.find(alike)).isNull();

        sessions.verified(alike, 1, address);

        assertThat(sessions.find(known)).isNull();
        assertThat(sessions.challengeFor(known, address)).isNotEqualTo(answered);
    }

    @Test
    void deliversFirstMessagesAfterTheChallenge() {
        Member a = member(old);
        Member b = member(old);
        a.sendText("one", b);
        a.sendText("two", b);
        arrive(inFlight.remove());
        assertThat(b.received).isEmpty();

        deliver();
        assertThat(b.received).containsExactly("one", "two");

        int sent = recorded.size();
        b.sendText("three", a);
        deliver();
        assertThat(a.received).containsExactly("three");
        assertThat(recorded)
                .as("both sessions are verified: no further challenge")
                .hasSize(sent + 1);
    }

    @Test
    void respondsToItsOwnMessageOnceAndWithoutAmplification() {
        Member a = member(old);
        a.sendText("", a);

        arrive(inFlight.remove());
        arrive(inFlight.remove());

        assertThat(inFlight).isEmpty();
        assertThat(recorded.get(1).datagram()).hasSameSizeAs(recorded.get(0).datagram());
        assertThat(a.received).isEmpty();
        assertThat(a.rejected).containsExactly(DatagramRejectionReason.REPLAYED);
    }

    @Test
    void addsTheDeclaredOverhead() {
        assertThat(member(old).encryption.encrypt(new byte[1_000]))
                .hasSize(1_000 + ReplayProtectedDatagramEncryption.BYTES);
    }

    @Test
    void rejectsOtherSecretAndOtherCluster() {
        Member a = member(old);
        Member other = member(next);
        Member elsewhere = member("cluster-b", 100, old);
        a.sendText("hello", other);
        a.sendText("hello", elsewhere);
        deliver();
        assertThat(other.received).isEmpty();
        assertThat(other.rejected).containsExactly(DatagramRejectionReason.UNKNOWN_SECRET);
        assertThat(elsewhere.received).isEmpty();
        assertThat(elsewhere.rejected).containsExactly(DatagramRejectionReason.NOT_OPENED);
        assertThat(recorded).as("no response is sent").hasSize(2);
    }

    @Test
    void dropsModifiedAndTruncatedDatagrams() {
        Member a = member(old);
        Member b = member(old);
        a.sendText("hello", b);
        deliver();
        byte[] encrypted = a.encryption.encrypt(new byte[] {1, 2, 3});
        for (int bit = 0; bit < encrypted.length * 8; bit++) {
            byte[] changed = encrypted.clone();
            changed[bit / 8] ^= (byte) (1 << (bit % 8));
            if (ReplayProtectedDatagramEncryption.isEncrypted(changed)) {
                b.encryption.decrypt(changed, a.address, b);
            }
        }
        for (int length = 2; length < encrypted.length; length++) {
            b.encryption.decrypt(Arrays.copyOf(encrypted, length), a.address, b);
        }
        assertThat(b.received).containsExactly("hello");
        assertThat(b.rejected).doesNotContain(DatagramRejectionReason.REPLAYED);

        b.encryption.decrypt(encrypted, a.address, b);
        assertThat(b.received).hasSize(2);
    }

    @Test
    void dropsReplays() {
        Member a = member(old);
        Member b = member(old);
        for (int i = 0; i < 200; i++) {
            a.sendText("word " + i, b);
            b.sendText("word " + i, a);
            deliver();
        }
        int sent = recorded.size();
        List.copyOf(recorded).forEach(this::arrive);
        deliver();
        assertThat(a.received).hasSize(200);
        assertThat(b.received).hasSize(200);
        assertThat(recorded).hasSize(sent);
    }

    /**
     * Otherwise an eavesdropper could direct responses to any address, by replaying to one member what was sent to
     * another.
     */
    @Test
    void acceptsNewSourceAddressOnlyAfterChallenge() {
        Member a = member(old);
        Member b = member(old);
        Member other = member(old);
        a.sendText("hello", b);
        deliver();
        b.encryption.decrypt(a.encryption.encrypt(new byte[] {'?'}), other.address, b);
        deliver();
        assertThat(b.received).containsExactly("hello");

        a.address = GossipAddress.parse("10.0.0.2:1");
        listeners.put(a.address, a);
        a.sendText("I moved", b);
        deliver();
        int sent = recorded.size();
        a.sendText("and stay", b);
        deliver();
        assertThat(b.received).containsExactly("hello", "I moved", "and stay");
        assertThat(recorded).as("no further challenge").hasSize(sent + 1);
    }

    @Test
    void dropsReplaysFromBeforeRestart() {
        Member a = member(old);
        Member b = member(old);
        for (int i = 0; i < 200; i++) {
            a.sendText("word " + i, b);
            deliver();
        }
        List<Packet> yesterday = List.copyOf(recorded);
        Member again = new Member(b.address, new ReplayProtectedDatagramEncryption(CLUSTER, List.of(old), random));

        yesterday.forEach(this::arrive);
        deliver(); // a responds to the challenge, but its old messages are outside the replay window
        assertThat(again.received).hasSizeLessThan(ReplayWindow.WIDTH).doesNotContain("word 0", "word 100");

        Member afterA = new Member(a.address, new ReplayProtectedDatagramEncryption(CLUSTER, List.of(old), random));
        Member third = new Member(b.address, new ReplayProtectedDatagramEncryption(CLUSTER, List.of(old), random));
        yesterday.forEach(this::arrive);
        deliver();
        assertThat(third.received)
                .as("no message of an ended session is delivered")
                .isEmpty();
        assertThat(afterA.received).isEmpty();
    }

    @Test
    void challengesEvictedSessionAgainAndRejectsOldResponses() {
        Member b = member(CLUSTER, 2, old);
        Member gone = member(old);
        gone.sendText("long ago", b);
        deliver();
        List<Packet> yesterday = List.copyOf(recorded);
        listeners.put(gone.address, member(old)); // the member has stopped, and another one has its address
        for (int i = 0; i < 5; i++) {
            member(old).sendText("hello " + i, b);
            deliver();
        }
        yesterday.stream().filter(packet -> packet.to().equals(b.address)).forEach(this::arrive);
        deliver();
        assertThat(b.received).containsExactly("long ago", "hello 0", "hello 1", "hello 2", "hello 3", "hello 4");
    }

    @Test
    void rotatesKeysMemberByMember() {
        List<Member> all = List.of(member(old), member(old), member(old));
        List<List<SharedSecret>> steps =
                List.of(List.of(old, next), List.of(next, old), List.of(next), List.of(next, old), List.of(old, next));
        int rounds = 0;
        for (List<SharedSecret> step : steps) {
            for (Member changing : all) {
                changing.encryption.rotateKeys(step);
                for (Member from : all) {
                    all.forEach(to -> from.sendText("hello", to));
                }
                deliver();
                rounds++;
            }
        }
        for (Member member : all) {
            assertThat(member.received).hasSize(2 * rounds);
            assertThat(member.rejected)
                    .as("only its own datagrams")
                    .containsOnly(DatagramRejectionReason.REPLAYED)
                    .hasSize(rounds);
        }
        all.get(0).encryption.rotateKeys(List.of(next));
        all.get(0).sendText("no more", all.get(1));
        all.get(1).encryption.rotateKeys(List.of(old));
        deliver();
        assertThat(all.get(1).received).doesNotContain("no more");
    }

    @Test
    void boundsUnverifiedMessages() {
        UnverifiedSenderDatagramQueue held = new UnverifiedSenderDatagramQueue(10_000);
        GossipAddress source = GossipAddress.parse("10.0.0.1:1");
        RandomGenerator sessions = new Random(1);
        Random128 last = Random128.NONE;
        for (int i = 0; i < 1_000; i++) {
            last = Random128.of(sessions);
            held.add(new UnverifiedSenderDatagramQueue.Message(last, 1, new byte[900], source));
        }
        assertThat(held.take(last, source)).hasSize(1);
        assertThat(held.size()).isLessThan(10);
    }
}
