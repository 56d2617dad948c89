/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.engine.VirtualCluster.Node;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.signature.SignatureForm;
import io.gossip.core.signature.SignatureRules;
import io.gossip.core.signature.TrustedSigner;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a signing owner, a relay that ignores signatures, and a reader that requires them. */
final class SignedStateTest {
    private static final Duration GRACE = Duration.ofSeconds(5);
    private static final Duration A_WHILE = Duration.ofSeconds(2);
    private static final KeyPair KEY = newKey();
    private static final KeyPair OTHER_KEY = newKey();

    private final VirtualCluster cluster = new VirtualCluster(19);
    private final Map<Node, EventReplica> replicas = new HashMap<>();
    private final Node relay = start("relay", 1, 1, rules(SignatureForm.OWN));

    private static KeyPair newKey() {
        try {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private static SignatureRules rules(SignatureForm form, KeyPair... trusted) {
        return new SignatureRules(
                form,
                Stream.of(trusted).map(key -> TrustedSigner.of(key.getPublic())).toList());
    }

    private Node start(String id, long generation, int port, SignatureRules rules) {
        Node node = cluster.start(
                id,
                generation,
                port,
                Map.of("name", id),
                config -> config.signatures(rules)
                        .tombstoneGrace(GRACE)
                        .maxDatagramBytes(1_232)
                        .quickStart(true)
                        .pushPause(Duration.ofMillis(20)),
                1);
        replicas.put(node, new EventReplica(node.snapshot()));
        node.events.clear();
        node.with(state -> state.setReserved(
                ReservedKeys.CAN, Optional.of(node.engine.config().abilities())));
        cluster.run(A_WHILE);
        return node;
    }

    private Node owner(SignatureForm form) {
        cluster.identityKeys.put(2, KEY);
        return start("owner", 1, 2, rules(form));
    }

    private Node reader(SignatureForm form) {
        return start("reader", 1, 3, rules(form, KEY));
    }

    private static List<KeyMutation> keys(Node at, Node of) {
        return at.with(state -> state.keys(of.identity(), ""));
    }

    private static long version(Node at, Node of) {
        return at.with(state -> state.node(of.identity())).orElseThrow().maxVersion();
    }

    private static String verificationFailure(Node at, Node of) {
        return at.with(ClusterAccess::vitals).stream()
                .filter(vitals -> vitals.identity().equals(of.identity()))
                .findFirst()
                .orElseThrow()
                .notBelieved()
                .orElse("");
    }

    private static void supplyState(Node at, Node of, List<KeyMutation> entries, long lastGcVersion) {
        long max = entries.stream().mapToLong(KeyMutation::version).max().orElseThrow();
        boolean taken = at.with(state -> state.resetNodeStateIfUpdate(of.identity(), entries, max, lastGcVersion));
        assertThat(taken).isTrue();
    }

    @ParameterizedTest
    @EnumSource(SignatureForm.class)
    void verifiesAnEvictedMemberAgainWhenItReturnsUnchanged(SignatureForm form) {
        Node owner = owner(form);
        Node reader = reader(form);
        cluster.links((from, to) -> !from.equals(reader.address) && !to.equals(reader.address));
        cluster.runUntil(() -> reader.live().size() == 1, Duration.ofSeconds(60));
        reader.reconfigure(config -> config.maxStateBytes(1 << 20));
        int written = 0;
        while (!keys(reader, owner).isEmpty()) {
            String key = "filler" + written++;
            reader.with(state -> state.set(key, ""));
        }
        reader.reconfigure(config -> config.maxStateBytes(1 << 30));

        cluster.links((from, to) -> true);

        cluster.runUntil(() -> keys(reader, owner).equals(keys(owner, owner)), Duration.ofSeconds(60));
    }

    private static WriteResult writeMany(Node owner, Random random) {
        return owner.with(state -> {
            WriteResult first = state.set("first", "v" + random.nextLong());
            for (int i = 0; i < 20; i++) {
                byte[] noise = new byte[150];
                random.nextBytes(noise);
                state.set("k" + i, Base64.getEncoder().encodeToString(noise));
            }
            return first;
        });
    }

    @AfterEach
    void eventsMatchSnapshots() {
        replicas.forEach((node, replica) -> {
            node.handle(new Input.Woken());
            node.events.forEach(replica::apply);
            assertThat(replica.matches(node.snapshot()))
                    .as("at " + node.identity())
                    .isTrue();
        });
    }

    @ParameterizedTest
    @EnumSource
    void showsOnlySignedStateAndReportsFailures(SignatureForm form) {
        Node owner = owner(form);
        cluster.identityKeys.putAll(Map.of(4, OTHER_KEY, 5, KEY));
        Node untrusted = start("untrusted", 1, 4, rules(form));
        Node otherForm =
                start("other", 1, 5, rules(form == SignatureForm.OWN ? SignatureForm.COMPATIBLE : SignatureForm.OWN));
        Node reader = reader(form);

        assertThat(keys(reader, owner)).isEqualTo(keys(owner, owner)).hasSize(3);
        assertThat(verificationFailure(reader, owner)).isEmpty();
        assertThat(verificationFailure(reader, relay)).isEqualTo("no signature was received");
        assertThat(verificationFailure(reader, untrusted))
                .contains(TrustedSigner.of(OTHER_KEY.getPublic()).publicKey());
        assertThat(verificationFailure(reader, otherForm)).endsWith("not '" + form.word() + "'");
        assertThat(reader.effects.toString())
                .contains("value=owner")
                .doesNotContain("value=relay", "value=untrusted", "value=other");
        assertThat(reader.effects)
                .filteredOn(effect ->
                        effect instanceof Effect.Notice notice && notice.kind() == Effect.Notice.Kind.NOT_BELIEVED)
                .hasSize(3);
        assertThatThrownBy(() -> owner.with(state -> state.delete(form.key())))
                .isInstanceOf(RefusedWriteException.class);
    }

    @ParameterizedTest
    @EnumSource
    void showsABatchThatTravelsInPartsAsAWhole(SignatureForm form) {
        Node owner = owner(form);
        Node reader = reader(form);
        List<KeyMutation> before = keys(owner, owner);
        long heldBefore = reader.with(ClusterAccess::stats).stateBytes();

        WriteResult first = writeMany(owner, new Random(1));
        cluster.run(Duration.ofMillis(1));
        assertThat(reader.with(ClusterAccess::stats).stateBytes()).isGreaterThan(heldBefore);
        assertThat(keys(reader, owner)).isEqualTo(before);

        owner.handle(new Input.KnowledgeAwaited(7, first.version(), Set.of(), A_WHILE.toNanos()));
        cluster.runUntil(() -> owner.effects.contains(new Effect.KnowledgeSettled(7, Set.of())), A_WHILE);
        assertThat(keys(reader, owner)).isEqualTo(keys(owner, owner));
    }

    @Test
    void steadyWritesShareSignaturesAndAreVerifiedMeanwhile() {
        Node owner = owner(SignatureForm.OWN);
        Node reader = reader(SignatureForm.OWN);
        for (int i = 0; i < 500; i++) {
            String count = String.valueOf(i);
            owner.with(state -> state.set("count", count));
            cluster.run(Duration.ofMillis(1));
        }
        assertThat(Integer.parseInt(Objects.requireNonNull(reader.valueOf(owner, "count"))))
                .isGreaterThan(450);
        assertThat(version(owner, owner)).isLessThan(600);
    }

    @ParameterizedTest
    @EnumSource
    void keepsLastVerifiedStateUntilOwnerRepairsTamperedCopy(SignatureForm form) {
        Node owner = owner(form);
        Node reader = reader(form);
        long version = version(owner, owner);
        List<KeyMutation> changed = List.of(
                new KeyMutation("name", "forged", version + 1, EntryStatus.SET),
                new KeyMutation(ReservedKeys.STATE, ReservedKeys.LEAVING, version + 2, EntryStatus.SET),
                new KeyMutation(
                        form.key(),
                        Objects.requireNonNull(owner.valueOf(owner, form.key())),
                        version + 3,
                        EntryStatus.SET));

        supplyState(reader, owner, changed, 0);
        assertThat(keys(reader, owner)).isEqualTo(keys(owner, owner));
        assertThat(reader.live()).contains("owner");

        cluster.run(A_WHILE);
        assertThat(version(reader, owner)).isGreaterThan(version + 3);
        assertThat(keys(reader, owner)).isEqualTo(keys(owner, owner));
        assertThat(reader.effects.toString()).doesNotContain("forged");
    }

    @Test
    void rejectsSignedKeysOfAnotherMember() {
        Node owner = owner(SignatureForm.OWN);
        Node reader = reader(SignatureForm.OWN);
        cluster.links((from, to) -> false);
        supplyState(reader, relay, keys(owner, owner), 1);
        assertThat(keys(reader, relay)).isEmpty();
    }

    @Test
    void anOlderSignedStateDoesNotComeBack() {
        Node owner = owner(SignatureForm.OWN);
        Node reader = reader(SignatureForm.OWN);
        List<KeyMutation> old = keys(owner, owner);
        owner.with(state -> state.set("name", "new"));
        cluster.run(A_WHILE);
        supplyState(reader, owner, old, 1);
        assertThat(reader.valueOf(owner, "name")).isEqualTo("new");
    }

    @Test
    void verifiesExternalSignatureInAnyOrderAndReportsFailures() {
        Node owner = owner(SignatureForm.COMPATIBLE);
        Node reader = reader(SignatureForm.COMPATIBLE);
        String key = SignatureForm.COMPATIBLE.key();
        relay.with(state -> state.set(key, "none"));
        cluster.run(A_WHILE);
        assertThat(verificationFailure(reader, relay)).isEqualTo("its signature is not 96 bytes in base64");

        String signature = Objects.requireNonNull(owner.valueOf(owner, key));
        relay.with(state -> state.set(key, signature));
        cluster.run(A_WHILE);
        assertThat(verificationFailure(reader, relay)).isEqualTo("its signature does not match its keys");

        relay.with(state -> state.set("name", "owner"));
        cluster.run(A_WHILE);
        assertThat(reader.valueOf(relay, "name")).isEqualTo("owner");
        assertThat(verificationFailure(reader, relay)).isEmpty();
    }

    @Test
    void onlyVerifiedGenerationRetiresPredecessor() {
        Node owner = owner(SignatureForm.OWN);
        Node reader = reader(SignatureForm.OWN);
        start("owner", 2, 4, rules(SignatureForm.OWN));
        assertThat(reader.events).doesNotContain(new ClusterEvent.MemberDead(owner.identity()));

        cluster.identityKeys.put(5, KEY);
        Node successor = start("owner", 3, 5, rules(SignatureForm.OWN));
        assertThat(reader.with(ClusterAccess::deadNodes)).contains(owner.identity());

        successor.handle(new Input.LeaveRequested());
        cluster.runUntil(() -> reader.events.contains(new ClusterEvent.MemberLeft(successor.identity())), A_WHILE);
    }

    @Test
    void keysGoAndComeWithTheTrustInTheirSigner() {
        Node owner = owner(SignatureForm.OWN);
        Node reader = reader(SignatureForm.OWN);
        String key = TrustedSigner.of(KEY.getPublic()).publicKey();
        Consumer<String> trust = signer -> reader.reconfigure(config ->
                config.signatures(new SignatureRules(SignatureForm.OWN, List.of(TrustedSigner.parse(signer)))));

        trust.accept(key + "@another");
        assertThat(keys(reader, owner)).isEmpty();
        trust.accept(key + "@owner");
        assertThat(keys(reader, owner)).isEqualTo(keys(owner, owner));
    }

    @Test
    void aMemberThatIsListedAgainShowsNoMoreThanBefore() {
        Node owner = owner(SignatureForm.OWN);
        Node reader = reader(SignatureForm.OWN);
        cluster.links((from, to) -> false);
        cluster.runUntil(() -> reader.live().size() == 1, Duration.ofMinutes(5));
        boolean removed = reader.with(state -> state.remove(owner.identity()) && state.remove(relay.identity()));
        assertThat(removed).isTrue();
        owner.with(state -> state.set("name", "back"));

        cluster.links((from, to) -> true);
        cluster.run(GRACE);
        assertThat(reader.valueOf(owner, "name")).isEqualTo("back");
        assertThat(reader.live()).contains("relay");
        assertThat(keys(reader, relay)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void keyExpiresByReadersClockWithoutBlockingVerification(SignatureForm form) {
        Node owner = owner(form);
        Node reader = reader(form);
        reader.reconfigure(config -> config.tombstoneGrace(Duration.ofSeconds(1)));
        owner.with(state -> state.setWithTtl("lease", "mine"));
        cluster.runUntil(() -> "mine".equals(reader.valueOf(owner, "lease")), A_WHILE);
        cluster.run(A_WHILE);

        owner.with(state -> state.set("name", "later"));
        cluster.run(VirtualCluster.INTERVAL);
        assertThat(reader.valueOf(owner, "name")).isEqualTo("later");
        assertThat(reader.valueOf(owner, "lease")).isNull();

        cluster.run(GRACE);
        Node joiner = start("newcomer", 1, 4, rules(form, KEY));
        assertThat(keys(joiner, owner)).isEqualTo(keys(owner, owner)).hasSize(3);
    }

    @ParameterizedTest
    @EnumSource
    void followsAllKindsOfWritesThroughLossCollectionAndResets(SignatureForm form) {
        Node owner = owner(form);
        Node reader = reader(form);
        Random random = new Random(4);
        for (int phase = 0; phase < 6; phase++) {
            boolean isPartitioned = phase % 2 == 1;
            cluster.links((from, to) -> random.nextInt(4) > 0 && !(isPartitioned && to.equals(reader.address)));
            writeMany(owner, random);
            for (int i = 0; i < 30; i++) {
                String key = "k" + random.nextInt(20);
                owner.with(state -> switch (random.nextInt(5)) {
                    case 0 -> state.set(key, "v" + random.nextInt());
                    case 1 -> state.setWithTtl(key, "v" + random.nextInt());
                    case 2 -> state.deleteAfterTtl(key);
                    case 3 -> state.touch(key);
                    default -> state.delete(key);
                });
                cluster.run(Duration.ofMillis(random.nextInt(800)));
            }
            cluster.links((from, to) -> true);
            cluster.runUntil(() -> keys(reader, owner).equals(keys(owner, owner)), A_WHILE);
        }
        assertThat(reader.with(ClusterAccess::stats).count(EngineCounter.RESETS))
                .isPositive();
    }
}
