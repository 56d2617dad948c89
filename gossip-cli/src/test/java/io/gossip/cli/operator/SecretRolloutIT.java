/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import static io.gossip.cli.LocalNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.VersionedValue;
import io.gossip.testkit.CredentialFiles;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.internal.security.SharedSecret;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes a cluster on real sockets from plaintext to encryption, through two secret rotations, and back. Members change
 * one at a time, and all write a key between any two changes. {@code gossip secret status} must report a step as unsafe
 * until the last member has completed the previous one.
 */
final class SecretRolloutIT {
    private static final List<String> SECRETS = List.of("1".repeat(32), "2".repeat(32), "3".repeat(32));

    /**
     * A long run can set more members and the default phi threshold, at which a stalled machine causes false positives.
     */
    private static final int MEMBERS = Integer.getInteger("gossip.seal.members", 3);

    private static final int PHI_THRESHOLD = Integer.getInteger("gossip.seal.phi", 1_000);

    private final Vertx vertx = Vertx.vertx();
    private final List<GossipNode> members = new ArrayList<>();
    private final List<ClusterEvent> deaths = new CopyOnWriteArrayList<>();
    private int writes;

    @TempDir
    Path directory = Path.of("unset");

    @AfterEach
    void close() {
        await(vertx.close());
    }

    @Test
    void enablesRotatesAndDisablesEncryptionWithoutFalsePositives() throws IOException {
        String last = SECRETS.get(0);
        for (int i = 0; i < MEMBERS; i++) {
            Files.writeString(file(i), last);
            members.add(start(i, null));
        }
        restartEach(PlainDatagrams.SEND, "plain: accept");
        changeEach(PlainDatagrams.ACCEPT, "plain: refuse");
        changeEach(PlainDatagrams.REFUSE, null);
        for (String next : SECRETS.subList(1, SECRETS.size())) {
            writeEach("put " + SharedSecret.of(next).name() + " first", last, next);
            writeEach("remove " + SharedSecret.of(last).name(), next, last);
            writeEach(null, next);
            last = next;
        }
        changeEach(PlainDatagrams.ACCEPT, "plain: send");
        changeEach(PlainDatagrams.SEND, "no secret-file");
        restartEach(null, null);

        assertThat(deaths).isEmpty();
    }

    private Path file(int number) {
        return directory.resolve("secrets-" + number);
    }

    /** Starts a member, which has no secret if {@code plain} is null. */
    private GossipNode start(int number, @Nullable PlainDatagrams plain) {
        GossipNodeOptions options = new GossipNodeOptions()
                .setNodeId("member-" + number)
                .setListenAddress("127.0.0.1:0")
                .setGossipIntervalMillis(200)
                .setPhiThreshold(PHI_THRESHOLD)
                .setPlain(plain)
                .setSecretFile(plain == null ? null : file(number).toString());
        members.stream()
                .filter(member -> !member.termination().isComplete())
                .forEach(member -> options.addSeedNode(member.listenAddress().toString()));
        return await(GossipNode.start(vertx, options))
                .changeHandler(events -> events.stream()
                        .filter(ClusterEvent.MemberDead.class::isInstance)
                        .forEach(deaths::add));
    }

    private void restartEach(@Nullable PlainDatagrams plain, @Nullable String nextStep) {
        allWriteAndRead();
        for (int i = 0; i < MEMBERS; i++) {
            await(members.get(i).close());
            members.set(i, start(i, plain));
            check(nextStep, i);
        }
    }

    private void changeEach(PlainDatagrams plain, @Nullable String nextStep) {
        for (int i = 0; i < MEMBERS; i++) {
            GossipNode member = members.get(i);
            await(member.reconfigure(member.options().setPlain(plain)));
            check(nextStep, i);
        }
    }

    /**
     * Rewrites the secret files. Members reload them independently, and the test waits only after the first and the
     * last.
     */
    private void writeEach(@Nullable String nextStep, String... secrets) throws IOException {
        String names = String.join(
                ",",
                Stream.of(secrets).map(secret -> SharedSecret.of(secret).name()).toList());
        for (int i = 0; i < MEMBERS; i++) {
            CredentialFiles.write(file(i), String.join("\n", secrets));
            if (i == MEMBERS - 1 || (i == 0 && nextStep != null)) {
                for (GossipNode member : members.subList(0, i + 1)) {
                    await(
                            "its file is read",
                            () -> read(member, member, ReservedKeys.SECRETS).equals(names));
                }
            }
            check(nextStep, i);
        }
    }

    private void check(@Nullable String nextStep, int lastChanged) {
        allWriteAndRead();
        if (nextStep != null) {
            List<SecretRotationPlanner.MemberSecrets> holders = members.stream()
                    .map(member -> SecretRotationPlanner.MemberSecrets.of(
                            member.self().nodeId(), read(members.get(0), member, ReservedKeys.SECRETS)))
                    .toList();
            assertThat(SecretRotationPlanner.next(holders))
                    .filteredOn(step -> step.action().equals(nextStep))
                    .extracting(SecretRotationPlanner.Step::isSafe)
                    .as("%s after member %d", nextStep, lastChanged)
                    .containsExactly(lastChanged == MEMBERS - 1);
        }
    }

    private void allWriteAndRead() {
        String key = "key-" + ++writes;
        members.forEach(member -> await(member.withState(state -> state.set(key, "written"))));
        for (GossipNode reader : members) {
            members.forEach(writer ->
                    await(key + " arrives", () -> read(reader, writer, key).equals("written")));
        }
    }

    private static String read(GossipNode reader, GossipNode owner, String key) {
        return await(reader.withState(state -> state.getVersioned(owner.self(), key)))
                .map(VersionedValue::value)
                .orElse("");
    }
}
