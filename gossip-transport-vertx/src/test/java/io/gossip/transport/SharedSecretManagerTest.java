/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.testkit.CredentialFiles;
import io.gossip.testkit.Waiting;
import io.gossip.transport.internal.logging.RecordingLogger;
import io.gossip.transport.internal.security.SharedSecret;
import io.gossip.transport.internal.security.SharedSecretManager;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SharedSecretManagerTest {
    private static final String ONE = "1".repeat(40);
    private static final String TWO = "2".repeat(40);

    private final Vertx vertx = Vertx.vertx();
    private final NodeEventLoopContext context = NodeEventLoopContext.create(vertx, System::nanoTime);
    private final RecordingLogger log = new RecordingLogger();
    private final List<String> announced = new ArrayList<>();
    private final List<String> logged = new ArrayList<>();

    @TempDir
    Path directory = Path.of("unset");

    @AfterEach
    void close() {
        Waiting.result(vertx.close());
    }

    @Test
    void rotatesKeysWithTheFileAndIgnoresInvalidContent() throws Exception {
        Path file = Files.writeString(directory.resolve("secrets"), ONE);
        SharedSecretManager keyring = Waiting.result(context.call(() -> SharedSecretManager.open(
                context,
                "cluster",
                PlainDatagrams.REFUSE,
                file.toString(),
                new InMemoryNetwork(TestRandom.create()).transport(),
                log,
                10)));
        Waiting.result(context.call(() -> {
            keyring.start((key, value) -> announced.add(key + "=" + value));
            return Future.succeededFuture();
        }));
        String one = SharedSecret.of(ONE).name();
        String two = SharedSecret.of(TWO).name();

        write(file, "", "there is no secret in");
        write(file, ONE.substring(1), "looks truncated");
        write(file, "too short", "a secret must be 32 to 1024");
        assertThat(keyring.rejected()).containsExactly("secret-file");
        assertThat(announced)
                .filteredOn(line -> line.startsWith(ReservedKeys.SECRETS))
                .containsExactly(ReservedKeys.SECRETS + "=" + one);

        Path open = Files.writeString(directory.resolve("open"), TWO + "\n" + ONE + "\n");
        if (OS.WINDOWS.isCurrentOs()) {
            Files.move(open, file, StandardCopyOption.ATOMIC_MOVE);
        } else {
            Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rw-rw-rw-"));
            Files.move(open, file, StandardCopyOption.ATOMIC_MOVE);
            untilLogged("any user can write");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
        untilLogged("encryption is on: " + two + " encrypts, " + one + " also decrypts");
        write(file, ONE, "encryption is on: " + one + " encrypts");
        assertThat(keyring.rejected()).isEmpty();
        write(file, TWO, "only the old ones are disconnected");
        Waiting.result(context.call(() -> {
            keyring.setPlaintextPolicy(PlainDatagrams.ACCEPT);
            keyring.stop();
            return Future.succeededFuture();
        }));
        assertThat(announced)
                .filteredOn(line -> line.startsWith(ReservedKeys.SECRETS))
                .containsExactly(
                        ReservedKeys.SECRETS + "=" + one,
                        ReservedKeys.SECRETS + "=" + two + "," + one,
                        ReservedKeys.SECRETS + "=" + one,
                        ReservedKeys.SECRETS + "=" + two,
                        ReservedKeys.SECRETS + "=" + two + ",plain=accept");
        untilLogged("encryption is on: " + two + " encrypts; unencrypted traffic is also accepted");
        assertThat(logged.toString()).contains(one, two).doesNotContain(ONE.substring(1), TWO, "too short");
    }

    private void write(Path file, String text, String logged) throws Exception {
        CredentialFiles.write(file, text);
        untilLogged(logged);
    }

    private void untilLogged(String text) {
        Waiting.until(
                vertx,
                () -> context.call(
                        () -> Future.succeededFuture(log.lines.stream().anyMatch(line -> line.contains(text)))));
        Waiting.result(context.call(() -> {
            logged.addAll(log.lines);
            log.lines.clear();
            return Future.succeededFuture();
        }));
    }
}
