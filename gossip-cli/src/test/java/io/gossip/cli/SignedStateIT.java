/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands against members that sign their state. */
@Timeout(600)
final class SignedStateIT {
    @TempDir
    Path directory = Path.of("unset");

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        LocalNode.await(vertx.close());
    }

    @Test
    void commandsHideUnverifiedKeysAndExplainWhy() {
        String file = directory.resolve("one.pem").toString();
        String publicKey = CommandResult.of("identity", "new", file).out().strip();
        assertThat(CommandResult.of("identity", "new", file).err()).contains("already exists");
        assertThat(CommandResult.of("identity", "show", file)).isEqualTo(new CommandResult(0, publicKey + "\n", ""));
        LocalNode one = new LocalNode(vertx, "one");
        one.node.setIdentityKey(file);
        LocalNode unsigned = new LocalNode(vertx, "unsigned")
                .seedNodes(one.start().gossipAddress())
                .start();
        one.run("set", "colour", "green");
        unsigned.run("set", "colour", "purple");
        LocalNode reader = new LocalNode(vertx, "reader").seedNodes(one.gossipAddress());
        reader.node.setTrustedSigners(List.of(publicKey));
        reader.start();

        LocalNode.await(
                "the signed key is accepted",
                () -> reader.run("keys", "one").out().contains("green"));
        LocalNode.await(
                "the doctor reports the reason",
                () -> reader.run("doctor")
                        .out()
                        .contains(
                                "problem: the state of unsigned failed signature verification: no signature was received"));
        LocalNode.await(
                "the vitals, which are cached apart from the findings, have it too",
                () -> !reader.run("keys", "unsigned").err().isEmpty());
        CommandResult keys = reader.run("keys", "unsigned");
        assertThat(keys.status()).isZero();
        assertThat(keys.out()).doesNotContain("purple");
        assertThat(keys.err()).contains("the signature of unsigned is not trusted");
        CommandResult get = reader.run("get", "colour", "--node=unsigned");
        assertThat(get.status()).isEqualTo(1);
        assertThat(get.err()).contains("the signature of unsigned is not trusted", "--trusted-signer");
        assertThat(reader.run("get", "size", "--node=one").err()).contains("no such key");

        one.run("delete", "colour");
        LocalNode.await("it is gone", () -> !reader.run("keys", "one").out().contains("green"));
    }

    @Test
    void memberDoesNotStartWithInvalidKey() {
        Path none = directory.resolve("none");
        assertThat(CommandResult.of("node", "--identity-key=" + none))
                .isEqualTo(new CommandResult(
                        1,
                        "",
                        "gossip: --identity-key: cannot read the identity key from " + none
                                + ": no such file. Check the path and the file's permissions\n"));
        assertThat(CommandResult.of("node", "--trusted-signer=one.pub").err())
                .startsWith("gossip: --trusted-signer: must be an Ed25519 public key");
    }
}
