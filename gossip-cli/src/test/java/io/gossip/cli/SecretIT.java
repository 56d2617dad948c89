/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.seal.Secret;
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

/** Members that share a secret, asked by the commands. */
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
        return Run.of(arguments).out();
    }

    @Test
    void aNewSecretClosesAClusterAndItsStatusSaysWhatIsNext() throws IOException {
        String old = Run.of("secret", "new").out().strip();
        String next = Run.of("secret", "new").out().strip();
        assertThat(next).hasSize(64).isNotEqualTo(old);
        LocalNode one = node("one", old).start();
        LocalNode two = node("two", old, next).seedNodes(one.gossipAddress());
        two.node.setPlain(PlainDatagrams.ACCEPT);
        two.start();
        one.awaitLive("two");
        two.awaitLive("one");
        String oldName = Secret.of(old).name();
        String nextName = Secret.of(next).name();
        LocalNode.await("its secrets are known", () -> status(one).contains(nextName));

        String status = status(one);
        assertThat(status)
                .containsPattern("(?m)^one +" + oldName + " +- +refuse$")
                .containsPattern("(?m)^two +" + oldName + " +" + nextName + " +accept$")
                .containsPattern("put " + nextName + " first +not safe +without it: one")
                .containsPattern("remove " + oldName + " +not safe +sealing with it: one, two")
                .containsPattern("plain: refuse +safe +nobody sends plain datagrams")
                .doesNotContain(old, next);
        assertThat(status(one, "--json"))
                .contains("{\"node_id\":\"one\",\"secrets\":[\"" + oldName + "\"],\"plain\":\"refuse\"}");
        assertThat(Run.of("secret").status()).isEqualTo(2);
    }

    @Test
    void theDoctorDoesNotTakeASealForAFirewall() throws IOException {
        String secret = "0123456789abcdef0123456789abcdef";
        LocalNode one = node("one", secret).start();
        LocalNode two = node("two", secret).seedNodes(one.gossipAddress()).start();
        two.awaitLive("one");
        one.awaitLive("two");
        LocalNode.await("the other knows it, too", () -> two.run("doctor").status() == 0);

        assertThat(two.run("doctor").out())
                .startsWith("note: gossip is sealed here: UDP ports were not tried, and Rust members cannot join")
                .contains("otherwise nothing is wrong");
        assertThat(two.run("doctor", "--patience=60s", "--secret-file=" + directory.resolve("two"))
                        .out())
                .contains("nothing is wrong")
                .doesNotContain("not tried");
        Path another = Files.writeString(directory.resolve("another"), secret + "00");
        assertThat(two.run("doctor", "--secret-file=" + another).err()).contains("which --secret-file does not hold");
    }

    @Test
    void aMemberDoesNotStartWithAFileThatProtectsNothing() throws IOException {
        Path open = Files.writeString(directory.resolve("open"), "0123456789abcdef0123456789abcdef");
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rw-rw-rw-"));
        Path none = directory.resolve("none");

        assertThat(Run.of("node", "--secret-file", open.toString()))
                .satisfies(run -> assertThat(run.status()).isEqualTo(2))
                .extracting(Run::err)
                .asString()
                .startsWith("gossip: --secret-file: everybody may write " + open)
                .contains("chmod 600");
        assertThat(Run.of("node", "--secret-file", none.toString()))
                .isEqualTo(new Run(1, "", "gossip: --secret-file: cannot read " + none + ": no such file\n"));
        Path good = Files.writeString(directory.resolve("good"), "0123456789abcdef0123456789abcdef");
        assertThat(Run.of("node", "--secret-file=" + good, "--max-datagram=512", "--listen-addr=127.0.0.1:0")
                        .err())
                .contains("gossip: --max-datagram must be at least 559");
        assertThat(Run.of("node", "--plain", "refuse").err()).startsWith("gossip: --plain: needs --secret-file");
    }
}
