/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.wire.SecretProbe;
import io.gossip.testkit.CredentialFiles;
import io.gossip.testkit.Waiting;
import io.gossip.transport.internal.driver.EngineConfigFactory;
import io.gossip.transport.internal.security.ReplayProtectedDatagramEncryption;
import io.gossip.transport.internal.security.SharedSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clusters whose members share a secret against senders that do not have it. */
@Tag("slow")
class EncryptedClusterTest {
    private static final String CLUSTER = "a-cluster-of-ours";
    private static final String OLD = "0123456789abcdef0123456789abcdef";
    private static final String NEW = "fedcba9876543210fedcba9876543210";

    /** The long-running test raises this number. */
    private static final int FORGED_DATAGRAMS = Integer.getInteger("gossip.seal.datagrams", 5_000);

    private final RandomGenerator random = TestRandom.create();
    private final RecordingTransport wire = new RecordingTransport(new InMemoryNetwork(random).transport());
    private final NodeFixture fixture = new NodeFixture(wire, GossipAddress.parse("10.9.0.1:0"));

    @TempDir
    Path directory = Path.of("unset");

    @AfterEach
    void closeAll() {
        fixture.close();
    }

    private Path secrets(String name, String... secrets) {
        try {
            return CredentialFiles.write(directory.resolve(name), String.join("\n", secrets) + "\n");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private GossipNodeOptions encrypted(String nodeId, String secret, GossipNode... seedNodes) {
        return fixture.options(nodeId, seedNodes)
                .setClusterId(CLUSTER)
                .setSecretFile(secrets(nodeId, secret).toString());
    }

    @Test
    void eavesdropperSeesNoNamesOrValues() {
        GossipNode one = fixture.start(encrypted("member-one", OLD));
        GossipNode two = fixture.start(encrypted("member-two", OLD, one));
        Waiting.result(one.withState(access -> access.set("the-color", "blue-as-the-sky")));
        fixture.untilReads(two, one.self(), "the-color", Optional.of("blue-as-the-sky"));
        fixture.untilAllSeeAll(one, two);

        assertThat(wire.recorded()).isNotEmpty().allSatisfy(sent -> {
            for (String name : List.of("member-", "the-color", "blue-as", CLUSTER, "gossip:", OLD)) {
                assertThat(sent.contains(name)).as(name).isFalse();
            }
        });
    }

    @Test
    void unauthenticatedDatagramsChangeNothing() {
        GossipNode one = fixture.start(encrypted("one", OLD));
        GossipNode two = fixture.start(encrypted("two", OLD, one));
        fixture.untilAllSeeAll(one, two);
        List<RecordingTransport.Sent> recorded = wire.recorded();
        // A restart at the same address: the recorded datagrams belong to the previous run.
        Waiting.result(two.abort());
        GossipNode again = fixture.start(
                encrypted("two", OLD, one).setListenAddress(two.listenAddress().toString()));
        fixture.untilAllSeeAll(one, again);
        GossipNode plain = fixture.start(fixture.options("plain", one, again).setClusterId(CLUSTER));
        GossipNode former = fixture.start(encrypted("former", NEW, one, again));
        GossipNode elsewhere =
                fixture.start(encrypted("elsewhere", OLD, one, again).setClusterId("another"));
        RecordingSocket outsider = RecordingSocket.open(fixture.vertx, wire, GossipAddress.parse("10.9.0.9:0"));
        Waiting.result(again.withState(access -> access.set("now", "all is said")));
        fixture.untilReads(one, again.self(), "now", Optional.of("all is said"));
        Map<NodeIdentity, Long> before = versions(one);

        for (int i = 0; i < FORGED_DATAGRAMS; i++) {
            byte[] datagram =
                    recorded.get(random.nextInt(recorded.size())).datagram().clone();
            switch (random.nextInt(3)) {
                case 0 -> datagram = Arrays.copyOf(datagram, random.nextInt(datagram.length));
                case 1 -> datagram[random.nextInt(datagram.length)] ^= (byte) (1 << random.nextInt(8));
                default -> {} // replayed unchanged
            }
            Waiting.result(outsider.send(datagram, (random.nextBoolean() ? one : again).listenAddress()));
        }
        Waiting.until(fixture.vertx, () -> plain.stats().map(stats -> stats.rounds() > 20));
        Waiting.until(fixture.vertx, () -> former.stats().map(stats -> stats.rounds() > 20));
        Waiting.until(fixture.vertx, () -> elsewhere.stats().map(stats -> stats.rounds() > 20));

        assertThat(versions(one)).isEqualTo(before);
        Waiting.result(one.withState(access -> access.set("still", "here")));
        fixture.untilReads(again, one.self(), "still", Optional.of("here"));
        assertThat(versions(one).keySet()).containsExactlyInAnyOrder(one.self(), two.self(), again.self());
        // A member does not list a superseded run of which it knows only the identity.
        assertThat(versions(again).keySet())
                .contains(one.self(), again.self())
                .isSubsetOf(versions(one).keySet());
        for (GossipNode lonely : List.of(plain, former, elsewhere)) {
            assertThat(versions(lonely).keySet()).containsExactly(lonely.self());
        }
        assertThat(one.health().refused().keySet())
                .containsExactlyInAnyOrder("PLAIN", "UNKNOWN_SECRET", "NOT_OPENED", "REPLAYED");
        assertThat(one.health().refused().values())
                .allSatisfy(count -> assertThat(count).isPositive());
        assertThat(plain.health().refused()).isEmpty();
    }

    @Test
    void aProbeGetsOneEncryptedResponseThatIsNoLongerThanItself() {
        GossipNode node = fixture.start(encrypted("one", OLD));
        RecordingSocket outsider = RecordingSocket.open(fixture.vertx, wire, GossipAddress.parse("10.9.0.9:0"));

        Waiting.result(outsider.send(SecretProbe.bytes(), node.listenAddress()));
        Waiting.until(() -> wire.recorded().size() > 1, wire::recorded);

        assertThat(wire.recorded()).hasSize(2);
        byte[] response = wire.recorded().get(1).datagram();
        assertThat(ReplayProtectedDatagramEncryption.isEncrypted(response)).isTrue();
        assertThat(response).hasSizeLessThanOrEqualTo(SecretProbe.bytes().length);
        assertThat(node.health().refused().values()).containsOnly(0L);
        assertThat(versions(node).keySet()).containsExactly(node.self());
    }

    private static Map<NodeIdentity, Long> versions(GossipNode node) {
        return Waiting.result(node.snapshot()).members().stream()
                .map(MemberSnapshot::node)
                .collect(Collectors.toMap(state -> state.identity(), state -> state.maxVersion()));
    }

    @ParameterizedTest
    @ValueSource(ints = {65_507, 1_232})
    void largeStateReachesJoiningMember(int datagramBytes) {
        GossipNode one = fixture.start(encrypted("one", OLD).setMaxDatagramBytes(datagramBytes));
        Waiting.result(one.withState(access -> {
            for (int i = 0; i < 2_000; i++) {
                byte[] value = new byte[750]; // random, or compression would leave no datagram full
                random.nextBytes(value);
                access.set("key-" + i, Base64.getEncoder().encodeToString(value));
            }
            return null;
        }));
        GossipNode two = fixture.start(encrypted("two", OLD, one).setMaxDatagramBytes(datagramBytes));

        fixture.until(
                two,
                snapshot -> snapshot.members().stream()
                        .anyMatch(member -> member.node().identity().equals(one.self())
                                && member.node().entries().stream()
                                                .filter(entry -> entry.key().startsWith("key-"))
                                                .count()
                                        == 2_000));
        assertThat(wire.recorded())
                .allSatisfy(sent -> assertThat(sent.datagram().length).isLessThanOrEqualTo(datagramBytes));
    }

    @Test
    void rejectsDatagramSizeTooSmallForEncryptionOverhead() {
        assertThat(Waiting.failure(fixture.tryStart(encrypted("one", OLD).setMaxDatagramBytes(512))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(
                        "maxDatagramBytes must be at least 559, because encryption or the transport adds 47 bytes, was 512");
    }

    @Test
    void engineTrustsSendersOnlyIfPlaintextIsRejected() {
        NodeIdentity self = new NodeIdentity("one", 1, GossipAddress.parse("10.9.0.1:1"));
        GossipNodeOptions options = encrypted("one", OLD);
        assertThat(EngineConfigFactory.of(options, self, wire, Long.MAX_VALUE).authenticated())
                .isTrue();
        for (PlainDatagrams plain : List.of(PlainDatagrams.ACCEPT, PlainDatagrams.SEND)) {
            assertThat(EngineConfigFactory.of(options.setPlain(plain), self, wire, Long.MAX_VALUE)
                            .authenticated())
                    .isFalse();
        }
    }

    /**
     * No heartbeat counts after the removal, so detection takes as long as for a member that crashed at that moment.
     */
    @Test
    void memberWithRemovedSecretIsDeclaredDead() {
        GossipNode one = fixture.start(encrypted("one", NEW + "\n" + OLD));
        GossipNode former = fixture.start(encrypted("former", OLD + "\n" + NEW, one));
        fixture.untilAllSeeAll(one, former);

        secrets("one", NEW);
        fixture.untilReads(
                one,
                one.self(),
                ReservedKeys.SECRETS,
                Optional.of(SharedSecret.of(NEW).name()));
        long atRemoval = heartbeat(former, former);
        NodeFixture.detectFailures(one);

        fixture.untilSees(one, former.self(), MemberState.DEAD);
        Waiting.until(
                fixture.vertx,
                () -> former.stats().map(stats -> one.health().refused().getOrDefault("UNKNOWN_SECRET", 0L) > 10));
        assertThat(heartbeat(one, former)).isLessThanOrEqualTo(atRemoval);
    }

    private static long heartbeat(GossipNode viewer, GossipNode of) {
        return Waiting.result(viewer.snapshot()).members().stream()
                .filter(member -> member.identity().equals(of.self()))
                .findFirst()
                .orElseThrow()
                .node()
                .heartbeat();
    }
}
