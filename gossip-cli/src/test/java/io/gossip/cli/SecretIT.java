/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.FreePorts;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.internal.security.SharedSecret;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands against members that encrypt their gossip. */
@Timeout(600)
final class SecretIT {
    @TempDir
    Path directory = Path.of("unset");

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        LocalNode.await(vertx.close());
    }

    private LocalNode node(String name, String... secrets) throws IOException {
        LocalNode node = new LocalNode(vertx, name);
        Path file = Files.writeString(directory.resolve(name), String.join("\n", secrets));
        node.node.setSecretFile(file.toString());
        return node;
    }

    private static String status(LocalNode node, String... more) {
        String[] arguments = Stream.concat(
                        Stream.of("secret", "status", "--url", node.url(), "--timeout", "120s"), Stream.of(more))
                .toArray(String[]::new);
        return CommandResult.of(arguments).out();
    }

    @Test
    void statusShowsSecretsAndNextRotationSteps() throws IOException {
        String old = CommandResult.of("secret", "new").out().strip();
        String next = CommandResult.of("secret", "new").out().strip();
        assertThat(next).hasSize(64).isNotEqualTo(old);
        LocalNode one = node("one", old).start();
        LocalNode two = node("two", old, next).seedNodes(one.gossipAddress());
        two.node.setPlain(PlainDatagrams.ACCEPT);
        two.start();
        one.awaitLive("two");
        two.awaitLive("one");
        String oldName = SharedSecret.of(old).name();
        String nextName = SharedSecret.of(next).name();
        LocalNode.await("its secrets are known", () -> status(one).contains(nextName));

        String status = status(one);
        assertThat(status)
                .containsPattern("(?m)^one +" + oldName + " +- +refuse$")
                .containsPattern("(?m)^two +" + oldName + " +" + nextName + " +accept$")
                .containsPattern("put " + nextName + " first +not safe +missing on: one")
                .containsPattern("remove " + oldName + " +not safe +used for encryption by: one, two")
                .containsPattern("plain: refuse +safe +no member sends plain datagrams")
                .doesNotContain(old, next);
        assertThat(status(one, "--json"))
                .contains("{\"node_id\":\"one\",\"secrets\":[\"" + oldName + "\"],\"plain\":\"refuse\"}");
        assertThat(CommandResult.of("secret").status()).isEqualTo(2);
    }

    @Test
    void doctorDoesNotMistakeEncryptionForFirewall() throws IOException {
        String secret = "0123456789abcdef0123456789abcdef";
        LocalNode one = node("one", secret).start();
        LocalNode two = node("two", secret).seedNodes(one.gossipAddress()).start();
        two.awaitLive("one");
        one.awaitLive("two");
        LocalNode.await("the other knows it, too", () -> two.run("doctor").status() == 0);

        assertThat(two.run("doctor").out())
                .contains("note: gossip is encrypted, so UDP ports were not probed and Rust members cannot join")
                .contains("otherwise nothing is wrong");
        assertThat(two.run("doctor", "--patience=60s", "--secret-file=" + directory.resolve("two"))
                        .out())
                .contains("nothing is wrong")
                .doesNotContain("not probed");
        Path another = Files.writeString(directory.resolve("another"), secret + "00");
        assertThat(two.run("doctor", "--secret-file=" + another).err()).contains("which is not in --secret-file");
    }

    @Test
    void theDoctorNamesAMissingOrWrongSecret() throws IOException {
        String right = "1".repeat(32);
        String wrong = "2".repeat(32);
        LocalNode seed = node("seed", right).start();
        LocalNode without =
                new LocalNode(vertx, "without").seedNodes(seed.gossipAddress()).start();
        LocalNode other = node("other", wrong).seedNodes(seed.gossipAddress()).start();
        Path both = Files.writeString(directory.resolve("both"), wrong + "\n" + right);

        awaitFinding(without, both, "the secret " + SharedSecret.of(right).name() + ", but this member has no secret");
        awaitFinding(
                other,
                both,
                ", but this member encrypts with the secret "
                        + SharedSecret.of(wrong).name());
    }

    @Test
    void theDoctorAsksASeedNodeOverHttpForItsSecret() throws IOException {
        int port = FreePorts.next();
        LocalNode seed = new LocalNode(vertx, "seed");
        seed.node.setListenAddress("127.0.0.1:" + port);
        seed.web.setPort(port);
        seed.start();
        LocalNode member =
                node("member", "1".repeat(32)).seedNodes(seed.gossipAddress()).start();

        LocalNode.await(
                "the doctor names the secret",
                () -> member.run("doctor").out().contains(":" + port + " has no secret, but this member encrypts"));
    }

    private static void awaitFinding(LocalNode node, Path secrets, String text) {
        LocalNode.await(text, () -> {
            String findings = node.run("doctor", "--patience=100ms", "--secret-file=" + secrets)
                    .out();
            return findings.contains(text) && !findings.contains("allow UDP");
        });
    }

    @Test
    void noErrorPrintsASecretThatWasGivenInTheWrongPlace() throws IOException {
        String secret = CommandResult.of("secret", "new").out().strip();
        Path yaml = Files.writeString(directory.resolve("secrets.yaml"), secret);
        Path properties = Files.writeString(directory.resolve("secrets.properties"), secret);
        Stream.of(
                        "config --secret-file=S",
                        "config --identity-key=S",
                        "config --write-token-file=S",
                        "config --tls-key=S",
                        "config --secret S",
                        "config --plain=S",
                        "config S",
                        "config --config=" + yaml,
                        "config --config=" + properties,
                        "members --token-file=S",
                        "identity show S",
                        "secret S")
                .forEach(command -> {
                    CommandResult run =
                            CommandResult.of(command.replaceFirst("S$", secret).split(" "));
                    assertThat(run.status()).as(command).isNotZero();
                    assertThat(run.out() + run.err()).as(command).doesNotContain(secret.substring(0, 16));
                });
    }

    @Test
    void memberDoesNotStartWithInvalidSecretSettings() throws IOException {
        Path open = Files.writeString(directory.resolve("open"), "0123456789abcdef0123456789abcdef");
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rw-rw-rw-"));
        Path none = directory.resolve("none");

        assertThat(CommandResult.of("node", "--secret-file", open.toString()))
                .satisfies(run -> assertThat(run.status()).isEqualTo(2))
                .extracting(CommandResult::err)
                .asString()
                .startsWith("gossip: --secret-file: any user can write " + open)
                .contains("chmod 600");
        assertThat(CommandResult.of("node", "--secret-file", none.toString()))
                .isEqualTo(new CommandResult(
                        1,
                        "",
                        "gossip: --secret-file: cannot read the secrets from " + none
                                + ": no such file. Check the path and the file's permissions\n"));
        Path good = Files.writeString(directory.resolve("good"), "0123456789abcdef0123456789abcdef");
        assertThat(CommandResult.of("node", "--secret-file=" + good, "--max-datagram=512", "--listen-addr=127.0.0.1:0")
                        .err())
                .contains("gossip: --max-datagram must be at least 559");
        assertThat(CommandResult.of("node", "--plain", "refuse").err())
                .startsWith("gossip: --plain: needs --secret-file");
    }
}
