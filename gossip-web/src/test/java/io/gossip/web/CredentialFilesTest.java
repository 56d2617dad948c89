/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.testkit.CapturedWarnings;
import io.gossip.testkit.CredentialFiles;
import io.gossip.testkit.Waiting;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.security.CredentialFile.Kind;
import io.gossip.transport.internal.security.CredentialReloader;
import io.gossip.transport.internal.security.IdentityKeyFile;
import io.gossip.transport.internal.security.SecretFile;
import io.gossip.transport.internal.security.SharedSecret;
import io.gossip.transport.internal.security.TlsKeyPair;
import io.gossip.transport.internal.security.WatchedFile;
import io.gossip.web.internal.settings.TokenFile;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.interfaces.EdECPrivateKey;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each kind of credential through each way in which files arrive, at the start and in a running member. The test drives the clock
 * and the polls. A member reads its identity key only at the start, but the reader treats that file like all others.
 */
@Tag("slow")
@DisabledOnOs(OS.WINDOWS) // modes, inodes and symbolic links
class CredentialFilesTest {
    private static final String LOGGER = CredentialFilesTest.class.getName();
    private static final int OLD = 0;
    private static final int NEW = 1;
    private static final List<PemPair> PAIRS = new ArrayList<>();
    private static final Vertx VERTX = Vertx.vertx();

    private final Context context = VERTX.getOrCreateContext();
    private final AtomicLong nanos = new AtomicLong();
    private final CapturedWarnings warnings = new CapturedWarnings(LOGGER);

    @TempDir
    Path directory = Path.of("unset");

    enum LineEnd {
        NEWLINE,
        NO_FINAL_NEWLINE,
        CRLF;

        String format(String text) {
            return switch (this) {
                case NEWLINE -> text;
                case NO_FINAL_NEWLINE -> text.strip();
                case CRLF -> text.replace("\n", "\r\n");
            };
        }
    }

    @BeforeAll
    static void makePairs(@TempDir Path stores) throws Exception {
        PAIRS.add(PemPair.make(stores, "EC"));
        PAIRS.add(PemPair.make(stores, "EC"));
    }

    @AfterAll
    static void closeVertx() {
        Waiting.result(VERTX.close());
    }

    @AfterEach
    void noWarningQuotesACredential() {
        warnings.close();
        for (Kind kind : Kind.values()) {
            assertThat(warnings.lines().toString()).doesNotContain(part(text(kind, OLD)), part(text(kind, NEW)));
        }
    }

    static Stream<Arguments> kindsAndLineEnds() {
        return Stream.of(Kind.values())
                .flatMap(kind -> Stream.of(LineEnd.values()).map(end -> Arguments.of(kind, end)));
    }

    static Stream<Arguments> kindsAndModes() {
        return Stream.of(Kind.values())
                .flatMap(kind -> Stream.of("rw-------", "rw-r-----", "rw-r--r--", "rw-rw-rw-")
                        .map(mode -> Arguments.of(kind, mode)));
    }

    @ParameterizedTest
    @MethodSource("kindsAndLineEnds")
    void aMemberStartsWithAnyLineEnd(Kind kind, LineEnd end) throws IOException {
        write(file(), end.format(text(kind, OLD)));

        assertThat(start(kind).inUse()).isEqualTo(expected(kind, OLD));
        assertThat(warnings.lines()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("kindsAndLineEnds")
    void aRenamedFileAppliesAtTheSecondPoll(Kind kind, LineEnd end) throws IOException {
        Member<?> member = running(kind);

        renewCompanion(kind, NEW);
        CredentialFiles.write(file(), end.format(text(kind, NEW)));
        member.run(2);

        assertApplied(member, kind);
    }

    @ParameterizedTest
    @MethodSource("kindsAndLineEnds")
    void aSwitchOfKubernetesLinksAppliesAtTheSecondPoll(Kind kind, LineEnd end) throws IOException {
        mount("..first", text(kind, OLD));
        Files.createSymbolicLink(file(), Path.of("..data", "credential"));
        Member<?> member = start(kind);

        renewCompanion(kind, NEW);
        mount("..second", end.format(text(kind, NEW)));
        member.run(2);

        assertApplied(member, kind);
    }

    @ParameterizedTest
    @MethodSource("kindsAndLineEnds")
    void anEditInPlaceAppliesAfterTenQuietSeconds(Kind kind, LineEnd end) throws IOException {
        Member<?> member = running(kind);

        renewCompanion(kind, NEW);
        Files.writeString(file(), end.format(text(kind, NEW)));
        member.run(10); // the first poll finds the change
        assertThat(member.applied).isEmpty();
        member.run(1);

        assertApplied(member, kind);
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aFileThatIsCompletedWithinTenSecondsIsNeverAppliedInPart(Kind kind) throws IOException {
        Member<?> member = running(kind);
        renewCompanion(kind, NEW);
        String text = text(kind, NEW);

        for (int length = 0; length < text.length(); length += text.length() / 8) {
            Files.writeString(file(), text.substring(0, length));
            member.run(10);
        }
        Files.writeString(file(), text);
        member.run(11);

        assertApplied(member, kind);
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aFileThatIsDeletedAndWrittenAgainIsNotTakenForARenamedOne(Kind kind) throws IOException {
        Member<?> member = running(kind);
        renewCompanion(kind, NEW);
        String text = text(kind, NEW);

        Files.move(file(), directory.resolve("backup")); // as editors do; the inode cannot be used again
        write(file(), text.substring(0, 40));
        member.run(10);
        Files.writeString(file(), text.substring(40), StandardOpenOption.APPEND);
        member.run(11);

        assertApplied(member, kind);
    }

    /** Its first line is a valid file, and alone it would lock out all who have only the current credential. */
    @ParameterizedTest
    @EnumSource(
            value = Kind.class,
            names = {"SECRETS", "TOKENS"})
    void aFileThatIsCreatedAgainAndWrittenLineByLineAppliesOnce(Kind kind) throws IOException {
        Member<?> member = running(kind);

        Files.move(file(), directory.resolve("backup"));
        write(file(), text(kind, NEW));
        Files.setLastModifiedTime(directory, FileTime.fromMillis(1_000)); // the tool was slow to write its first line
        member.run(10);
        assertThat(member.applied).isEmpty();
        Files.writeString(file(), text(kind, OLD), StandardOpenOption.APPEND);
        member.run(11);

        assertThat(member.applied).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aHalfOfTheCurrentContentIsRejectedUntilItIsCompleted(Kind kind) throws IOException {
        Member<?> member = running(kind);
        String text = text(kind, OLD);

        Files.writeString(file(), text.substring(0, text.length() / 2 + 1));
        member.run(30);
        assertRejected(member, kind);

        Files.writeString(file(), text);
        member.run(11);
        assertThat(member.reloader.rejected()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = Kind.class,
            names = {"SECRETS", "TOKENS"})
    void aJoinIsRejectedEvenIfItIsRenamedIntoPlace(Kind kind) throws IOException {
        Member<?> member = running(kind);

        CredentialFiles.write(file(), text(kind, OLD).strip() + text(kind, NEW));
        member.run(30);

        assertRejected(member, kind);
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void anEmptyFileIsRejectedAndStopsAStart(Kind kind) throws IOException {
        Member<?> member = running(kind);

        Files.writeString(file(), "");
        member.run(30);

        assertRejected(member, kind);
        assertThatThrownBy(() -> start(kind)).hasMessageContaining(file().toString());
    }

    @ParameterizedTest
    @MethodSource("kindsAndModes")
    void allKindsShareOneRuleForPermissionsExceptThatCertificatesArePublic(Kind kind, String mode) throws IOException {
        Member<?> member = running(kind);
        renewCompanion(kind, NEW);
        CredentialFiles.write(file(), text(kind, NEW));
        Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString(mode));

        member.run(30);

        boolean isPublic = kind == Kind.CERTIFICATES;
        if (mode.equals("rw-rw-rw-") && !isPublic) {
            assertRejected(member, kind);
            assertThatThrownBy(() -> start(kind)).hasMessageContaining("chmod 600 " + file());
            Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString("rw-------"));
            member.run(1);
            assertThat(member.applied).containsExactly(expected(kind, NEW));
            assertThat(member.reloader.rejected()).isEmpty();
        } else if (mode.equals(isPublic ? "rw-rw-rw-" : "rw-r--r--")) {
            assertThat(member.applied).containsExactly(expected(kind, NEW));
            assertThat(start(kind).inUse()).isEqualTo(expected(kind, NEW));
            assertThat(warnings.lines()).hasSize(2).allMatch(line -> line.contains("any user"));
        } else {
            assertThat(start(kind).inUse()).isEqualTo(expected(kind, NEW));
            assertApplied(member, kind);
        }
    }

    @Test
    void aChainMayRepeatItsAuthority() throws IOException {
        String authority = text(Kind.CERTIFICATES, NEW);
        write(file(), text(Kind.CERTIFICATES, OLD) + authority + authority.replace("\n", "\r\n"));

        assertThat(start(Kind.CERTIFICATES).inUse())
                .isEqualTo(compact(text(Kind.CERTIFICATES, OLD) + authority + text(Kind.TLS_KEY, OLD)));
    }

    private void assertApplied(Member<?> member, Kind kind) {
        assertThat(member.inUse()).isEqualTo(expected(kind, NEW));
        member.run(30);
        assertThat(member.applied).containsExactly(expected(kind, NEW));
        assertThat(member.reloader.rejected()).isEmpty();
        assertThat(warnings.lines()).isEmpty();
    }

    private void assertRejected(Member<?> member, Kind kind) {
        assertThat(member.applied).isEmpty();
        assertThat(member.inUse()).isEqualTo(expected(kind, OLD));
        assertThat(member.reloader.rejected()).containsExactly("the-setting");
        assertThat(warnings.lines()).singleElement().asString().contains("Cannot reload the-setting");
    }

    private static String text(Kind kind, int version) {
        String line = (version == OLD ? "0123456789abcdef" : "fedcba9876543210").repeat(4) + "\n";
        return switch (kind) {
            case SECRETS, TOKENS, IDENTITY_KEY -> line;
            case TLS_KEY -> PAIRS.get(version).key();
            case CERTIFICATES -> PAIRS.get(version).certificate();
        };
    }

    private static String part(String text) {
        return text.substring(30, 60);
    }

    private static String expected(Kind kind, int version) {
        return switch (kind) {
            case SECRETS -> SharedSecret.of(text(kind, version).strip()).name();
            case TOKENS, IDENTITY_KEY -> text(kind, version).strip();
            case TLS_KEY, CERTIFICATES -> compact(text(Kind.CERTIFICATES, version) + text(Kind.TLS_KEY, version));
        };
    }

    private static String compact(String pem) {
        return pem.replaceAll("\\s", "");
    }

    private Path file() {
        return directory.resolve("credential");
    }

    private Path companion() {
        return directory.resolve("companion");
    }

    /** Replaces the key that belongs to a certificate, or the certificate that belongs to a key. */
    private void renewCompanion(Kind kind, int version) throws IOException {
        CredentialFiles.write(companion(), text(kind == Kind.TLS_KEY ? Kind.CERTIFICATES : Kind.TLS_KEY, version));
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return Files.writeString(file, text);
    }

    /** Writes a new directory and switches the link {@code ..data} to it, as the kubelet does. */
    private void mount(String name, String text) throws IOException {
        write(Files.createDirectory(directory.resolve(name)).resolve("credential"), text);
        Path link = Files.createSymbolicLink(directory.resolve("..data_tmp"), Path.of(name));
        Files.move(link, directory.resolve("..data"), ATOMIC_MOVE);
    }

    private Member<?> running(Kind kind) throws IOException {
        write(file(), text(kind, OLD));
        return start(kind);
    }

    private Member<?> start(Kind kind) throws IOException {
        if (!Files.exists(companion())) {
            renewCompanion(kind, OLD);
        }
        WatchedFile file = new WatchedFile(file(), kind, nanos::get);
        return switch (kind) {
            case SECRETS ->
                new Member<SecretFile>(
                        List.of(file),
                        (files, previous) -> SecretFile.of(files.getFirst(), previous),
                        content -> content.secrets().getFirst().name());
            case TOKENS ->
                new Member<List<String>>(
                        List.of(file),
                        (files, previous) -> TokenFile.parse(files.getFirst(), previous, null),
                        tokens -> String.join(",", tokens));
            case IDENTITY_KEY ->
                new Member<IdentityKeyFile>(
                        List.of(file),
                        (files, previous) -> IdentityKeyFile.of(files.getFirst()),
                        content -> HexFormat.of()
                                .formatHex(((EdECPrivateKey) content.key().getPrivate())
                                        .getBytes()
                                        .orElseThrow()));
            case TLS_KEY -> tls(new WatchedFile(companion(), Kind.CERTIFICATES, nanos::get), file);
            case CERTIFICATES -> tls(file, new WatchedFile(companion(), Kind.TLS_KEY, nanos::get));
        };
    }

    private Member<TlsKeyPair> tls(WatchedFile certificate, WatchedFile key) throws IOException {
        return new Member<>(
                List.of(certificate, key),
                (files, previous) -> TlsKeyPair.of(VERTX, files.getFirst(), files.getLast(), previous),
                pair -> compact(pair.certificate().toString() + pair.key()));
    }

    /** The part of a member that follows one credential, which the test compares as text. */
    private final class Member<T> {
        private final CredentialReloader<T> reloader;
        private final Function<T, String> asText;
        private final List<String> applied = new CopyOnWriteArrayList<>();

        Member(List<WatchedFile> files, CredentialReloader.Parser<T> parser, Function<T, String> asText)
                throws IOException {
            this.reloader = new CredentialReloader<>(
                    "the-setting", files, parser, Workers.IO, VertxAwareLoggerFactory.named(LOGGER));
            this.asText = asText;
        }

        String inUse() {
            return asText.apply(reloader.current());
        }

        /** Lets some seconds pass, and polls after each. */
        void run(int seconds) {
            for (int i = 0; i < seconds; i++) {
                nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
                Waiting.result(reloader.poll(context, content -> {
                            applied.add(asText.apply(content));
                            return Future.succeededFuture();
                        })
                        .otherwiseEmpty());
            }
        }
    }
}
