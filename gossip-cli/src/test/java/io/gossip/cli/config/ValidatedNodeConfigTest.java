/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import static io.gossip.cli.config.CommandLines.sources;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.source.ConfigException;
import io.gossip.core.identity.GossipAddress;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.ServiceOffer;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.option.Settings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ValidatedNodeConfigTest {
    @TempDir
    Path directory = Path.of("unset");

    private Path file = Path.of("unset");

    @BeforeEach
    void nameTheFile() {
        file = directory.resolve("gossip.yaml");
    }

    @Test
    void flagsOverrideTheEnvironmentWhichOverridesTheFile() throws IOException {
        Files.writeString(file, """
                fanout: 1
                max-members: 11
                max-entry-bytes: 1KiB
                seed: [a.example:1, b.example:2]
                service-type: {indexer: true}
                service: indexer
                service-host: db_1.shop:9042
                shard: 3
                set: {b: 1, a: 2}
                """);
        MemberLibraryOptions settings = load(
                        Map.of("GOSSIP_FANOUT", "2", "GOSSIP_MAX_MEMBERS", "22", "GOSSIP_SET", "c=3"), "--fanout", "3")
                .member();

        GossipNodeOptions node = settings.gossip().getNode();
        assertThat(node.getFanout()).isEqualTo(3);
        assertThat(node.getMaxMembers()).isEqualTo(22);
        assertThat(node.getMaxEntryBytes()).isEqualTo(1_024);
        assertThat(node.getSeedNodes()).containsExactly("a.example:1", "b.example:2");
        assertThat(settings.gossip().getService()).isEqualTo(new ServiceOffer("indexer", 3, "db_1.shop:9042"));
        assertThat(settings.gossip().getInitialKeyValues()).isEqualTo(Map.of("c", "3"));
    }

    @Test
    void theConfigFlagOverridesTheConfigVariable() throws IOException {
        Files.writeString(file, "fanout: 5");
        Path other = Files.writeString(directory.resolve("other.json"), "{\"fanout\": 6}");

        assertThat(fanout(read(sources(Map.of("GOSSIP_CONFIG", file.toString())))))
                .isEqualTo(5);
        assertThat(fanout(read(sources(Map.of("GOSSIP_CONFIG", '"' + file.toString() + '"')))))
                .isEqualTo(5);
        assertThat(fanout(read(sources(Map.of("GOSSIP_CONFIG", file.toString()), "--config", other.toString()))))
                .isEqualTo(6);
    }

    @Test
    void resolvesRelativePathsAgainstTheConfigFile() throws IOException {
        Files.writeString(directory.resolve("readers"), "0123456789abcdef");
        Files.writeString(file, "read-token-file: readers");

        ConfigSources sources = sources(Map.of(), "--config", file.toString());

        assertThat(read(sources).member().web().getSecurity().getTokens()).hasSize(1);
        assertThat(ConfigSources.tokenFiles(sources.read())).containsExactly(directory.resolve("readers"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                fanout: 99                | FILE:1: fanout: must be between 1 and 64, was 99
                gossip-interval: 1 heure  | FILE:1: gossip-interval: expected a duration like 100ms
                seed: [a:1, b]            | FILE:1: seed: must be HOST:PORT
                service: toaster          | FILE:1: service: Unknown service type 'toaster', allowed: analytics
                tls-cert: a               | FILE:1: tls-cert: cannot read the TLS certificates from DIR/a: no such file
                advertise-addr: 0.0.0.0:1 | FILE:1: advertise-addr: other members cannot reach the wildcard
                read-token-file: no-such  | FILE:1: read-token-file: cannot read the tokens from DIR/no-such: no such file
                log: loud                 | FILE:1: log: 'loud' is not a log setting
                node-id: ""               | FILE:1: node-id: must
                fanout: 99999999999       | FILE:1: fanout: must be between 1 and 64, was 99999999999
                fanout: -99999999999      | FILE:1: fanout: must be between 1 and 64, was -99999999999
                gossip-interval: 0s       | FILE:1: gossip-interval: must be between 1ms and 1h, was 0ms
                interval-ms: 0            | FILE:1: interval-ms: must be between 1 and 3600000, was 0
                max-interval: 999999999999d | FILE:1: max-interval: the duration 999999999999d is too long
                max-entry-bytes: 1MiB     | FILE:1: max-entry-bytes: must be between 1 and 60000 bytes, was 1048576
                read-token-file: .        | FILE:1: read-token-file: cannot read the tokens from DIR/.: it is a directory
                shard: -1                 | FILE:1: shard: must be at least 0, was -1
                node-id: ${HOSTNAME}      | FILE:1: node-id: the placeholder ${HOSTNAME} is not expanded
                seed: ["$(POD):1"]        | FILE:1: seed: the placeholder $(POD) is not expanded
                data-dir: $HOME/gossip    | FILE:1: data-dir: the placeholder $HOME is not expanded
                data-dir: ~/gossip        | FILE:1: data-dir: ~ is not expanded
                data-dir: ""              | FILE:1: data-dir: expected the name of a directory, got nothing
                seed: [""]                | FILE:1: seed: expected HOST:PORT
                set: {"gossip:x": 1}      | FILE:1: set: key 'gossip:x' starts with 'gossip:', which is reserved for the library; use a key without this prefix
                tls-key: .                | FILE:1: tls-key: cannot read the TLS key from DIR/.: it is a directory
                """)
    void namesTheLineOfAnInvalidValue(String text, String error) throws IOException {
        Files.writeString(file, text);

        assertThatThrownBy(() -> load(Map.of()))
                .hasMessageStartingWith(
                        error.replace("FILE", file.toString()).replace("DIR/", directory + File.separator));
    }

    @Test
    void namesTheLineOfAPathThatTheFileSystemRejects() throws IOException {
        Files.writeString(file, "data-dir: \"a\\0b\"");

        assertThatThrownBy(() -> load(Map.of())).hasMessageStartingWith(file + ":1: data-dir: must be");
    }

    @Test
    @EnabledOnOs(OS.WINDOWS)
    void onlyWarnsOfATildeIfThatDirectoryExists() throws IOException {
        Files.writeString(file, "data-dir: ~/gossip");
        Files.createDirectories(directory.resolve("~/gossip"));

        assertThat(load(Map.of()).configuration().warnings())
                .singleElement()
                .asString()
                .startsWith(file + ":1: data-dir: ~ is not expanded");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                GOSSIP_FANOUT          | many        | GOSSIP_FANOUT in the environment: expected a whole number, got 'many'
                GOSSIP_FANOUT          | 99          | GOSSIP_FANOUT in the environment: must be between 1 and 64
                GOSSIP_SEED            | a:1,b       | GOSSIP_SEED in the environment: must be HOST:PORT
                GOSSIP_PROTOCOL        | v7          | GOSSIP_PROTOCOL in the environment: expected v0, v1, auto or v2, got 'v7'
                GOSSIP_READ_TOKEN_FILE | no-such     | GOSSIP_READ_TOKEN_FILE in the environment: cannot read the tokens from no-such: no such
                GOSSIP_HEALTH_NEEDS_TOKEN | perhaps  | GOSSIP_HEALTH_NEEDS_TOKEN in the environment: expected true or false
                """)
    void namesTheVariableOfAnInvalidValue(String variable, String value, String error) {
        assertThatThrownBy(() -> read(sources(Map.of(variable, value)))).hasMessageStartingWith(error);
    }

    @Test
    void splitsListsInEverySource() {
        List<ConfigSources> all = List.of(
                sources(Map.of("GOSSIP_SEED", "a:1, b:2", "GOSSIP_SERVICE_TYPE", "x=true y=false")),
                sources(Map.of(), "--seed", "a:1,b:2", "--service-type", "x=true, y=false"),
                sources(Map.of(), "--seed= a:1 b:2 ", "--service-type= x=true y=false"),
                sources(Map.of(), "--seed=a:1", "--seed=b:2", "--service-type=x=true", "--service-type=y=false"));

        for (ConfigSources sources : all) {
            GossipOptions gossip = read(sources).member().gossip();
            assertThat(gossip.getNode().getSeedNodes()).containsExactly("a:1", "b:2");
            assertThat(gossip.getServiceTypes()).isEqualTo(Map.of("x", true, "y", false));
        }
    }

    @Test
    void acceptsNumbersAsTemplatesPrintThem() throws IOException {
        Files.writeString(file, "max-members: 1e+06\nreply-limit: 1e+06\nphi-threshold: 1e1\ndead-node-memory: 1_000");

        GossipNodeOptions node = load(Map.of()).member().gossip().getNode();

        assertThat(node.getMaxMembers()).isEqualTo(1_000_000);
        assertThat(node.getReplyLimitBytes()).isEqualTo(1_000_000);
        assertThat(node.getPhiThreshold()).isEqualTo(10);
        assertThat(node.getDeadNodeMemory()).isEqualTo(1_000);
    }

    @Test
    void keepsTextAsItIs() throws IOException {
        Files.writeString(file, "set: {path=/a: up, path: '/a=up', note: ' ${x}, \"y\" '}");
        Map<String, String> expected = Map.of("path=/a", "up", "path", "/a=up", "note", " ${x}, \"y\" ");

        assertThat(load(Map.of()).member().gossip().getInitialKeyValues()).isEqualTo(expected);
        assertThat(read(sources(Map.of(), "--set", "a=b, \"c\" "))
                        .member()
                        .gossip()
                        .getInitialKeyValues())
                .isEqualTo(Map.of("a", "b, \"c\" "));
    }

    @Test
    void acceptsVeryLongKeyNames() throws IOException {
        String key = "k".repeat(59_999);
        Path json = Files.writeString(directory.resolve("long.json"), "{\"set\": {\"" + key + "\": \"v\"}}");

        assertThat(read(sources(Map.of("GOSSIP_MAX_ENTRY_BYTES", "60000"), "--config", json.toString()))
                        .member()
                        .gossip()
                        .getInitialKeyValues())
                .isEqualTo(Map.of(key, "v"));
    }

    @Test
    void namesTheFlagOfAnInvalidValue() {
        assertThatThrownBy(() -> read(sources(Map.of(), "--data-dir=")))
                .hasMessageStartingWith("--data-dir: expected the name of a directory, got nothing");
        assertThatThrownBy(() -> read(sources(Map.of(), "--allowed-host=")))
                .hasMessageStartingWith("--allowed-host: expected text, got nothing");
        assertThatThrownBy(() -> read(sources(Map.of(), "--service-type=x=true", "--service-type=x=false")))
                .hasMessageStartingWith("--service-type: 'x' is given twice");
        assertThatThrownBy(() -> read(sources(Map.of(), "--generation=1e999999999")))
                .hasMessageContaining("expected a whole number");
        assertThatThrownBy(() -> read(sources(Map.of("GOSSIP_FANOUT", "3"), "--fanout=99")))
                .hasMessageStartingWith("--fanout: must be between 1 and 64");
        assertThatThrownBy(() -> read(sources(Map.of(), "--interval-ms=5", "--gossip-interval=5ms")))
                .isInstanceOf(ConfigException.class);
    }

    @Test
    void reportsAllErrorsAtOnce() throws IOException {
        Files.writeString(file, """
                fanuot: 3
                max-members: 0
                service-type: {indexer: true}
                service: toaster
                seed: {a: 1}
                read-token-file: no-such
                interval-ms: 5
                gossip-interval: 5ms
                set: {a: 1}
                """);

        ConfigException rejected = catchThrowableOfType(
                ConfigException.class, () -> load(Map.of("GOSSIP_PHI_THRESHOLD", "0"), "--dead-node-grace-period=0s"));

        assertThat(rejected.errors())
                .extracting(problem -> problem.replace(file + ":", "").replaceFirst("[:,] .*", ""))
                .containsExactlyInAnyOrder(
                        "1",
                        "2",
                        "4",
                        "5",
                        "6",
                        "8",
                        "GOSSIP_PHI_THRESHOLD in the environment",
                        "--dead-node-grace-period");
        assertThat(rejected)
                .hasMessageEndingWith("(and 7 more; 'gossip config' with the same options lists all errors)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
                seed: [a, b:1, "", c, 7]              | item 5: expected;'a';item 3: expected;'c'
                seed: ["a, b"]                        | 'a';'b'
                seed: [a, b:0]                        | 'a';above 0
                allowed-host: [http://x, a, y/z]      | http://x;y/z
                cors-origin: ["*", https://a, b]      | '*';'b'
                set: {a: ~, b: [], c: 1, "gossip:x": 1} | 'a': expected;'b': expected;'gossip:x'
                set: {"gossip:x": 1, "gossip:y": 1}   | 'gossip:x';'gossip:y'
                service-type: {x: 1, y: true, z: }    | 'x': expected;'z': expected
                log: "loud,debug,shrill"              | 'loud';'shrill'
                read-token-file: tokens               | tokens:1: a token;tokens:3: a token
                """)
    void reportsEveryInvalidItemOfAValue(String text, String parts) throws IOException {
        Files.writeString(directory.resolve("tokens"), "short\n0123456789abcdef\n{}\n");
        Files.writeString(file, text);

        ConfigException rejected = catchThrowableOfType(ConfigException.class, () -> load(Map.of()));

        String[] expected = parts.split(";");
        assertThat(rejected.errors()).hasSameSizeAs(expected);
        for (int i = 0; i < expected.length; i++) {
            assertThat(rejected.errors().get(i))
                    .startsWith(file + ":1: " + text.replaceFirst(":.*", ": "))
                    .contains(expected[i]);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
                GOSSIP_NODE_ID     | "a       | unmatched quote in "a
                GOSSIP_CLUSTER_ID  | shop'    | unmatched quote in shop'
                GOSSIP_SEED        | "a:1,b:2 | unmatched quote in "a:1
                GOSSIP_DATA_DIR    | 'd"      | unmatched quote in 'd"
                GOSSIP_SET         | "a=1,b=2 | unmatched quote in "a=1
                """)
    void rejectsAnUnmatchedQuote(String variable, String value, String error) {
        assertThatThrownBy(() -> read(sources(Map.of(variable, value))))
                .hasMessageStartingWith(variable + " in the environment: " + error);
    }

    @Test
    void keepsQuotesInsideAValue() {
        Map<String, String> variables = Map.of("GOSSIP_NODE_ID", "the \"a\" team", "GOSSIP_SET", "note=5\",size=7'");

        GossipOptions gossip = read(sources(variables)).member().gossip();

        assertThat(gossip.getNode().getNodeId()).isEqualTo("the \"a\" team");
        assertThat(gossip.getInitialKeyValues()).isEqualTo(Map.of("note", "5\"", "size", "7'"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                a value of the wrong type | tls-cert: a.pem;tls-key: [b.pem]             | FILE:2: tls-key: expected
                a misspelled key           | tls-cert: a.pem;tls-keyy: b.pem              | FILE:2: unknown key 'tls-keyy'
                a part of a map           | service: indexer;service-type: {indexer: []} | FILE:2: service-type: 'indexer': expected
                a syntax error            | tls-cert: a.pem;seed: [a:1;tls-key: b.pem    | FILE:2:7: invalid YAML
                """)
    void omitsFollowUpErrors(String mistake, String text, String error) throws IOException {
        Files.writeString(file, text.replace(';', '\n'));
        Files.writeString(directory.resolve("a.pem"), "");
        Files.writeString(directory.resolve("b.pem"), "");

        ConfigException rejected = catchThrowableOfType(ConfigException.class, () -> load(Map.of()));

        assertThat(rejected.errors())
                .as(mistake)
                .singleElement()
                .satisfies(problem -> assertThat(problem).startsWith(error.replace("FILE", file.toString())));
    }

    @Test
    void validatesAFlagThatOverridesAnInvalidKeyInTheFile() throws IOException {
        Files.writeString(file, "tls-key: [b.pem]");
        Files.writeString(directory.resolve("c.pem"), "");

        ConfigException rejected = catchThrowableOfType(
                ConfigException.class, () -> load(Map.of(), "--tls-key=" + directory.resolve("c.pem")));

        assertThat(rejected.errors()).hasSize(2).last().asString().startsWith("--tls-key: set both");
    }

    /** Errors must use the names and units that users know, not those of the Java options. */
    @Test
    void rangeErrorsUseTheNamesOfKeys() {
        for (ConfigKey key : Settings.OF_PROGRAM.all()) {
            String tooSmall = tooSmall(key);
            if (tooSmall != null) {
                assertThatThrownBy(() -> read(sources(Map.of(key.variable(), tooSmall))))
                        .as(key.name())
                        .hasMessageStartingWith(key.variable() + " in the environment: must be ")
                        .hasMessageNotContainingAny("Millis", "Bytes");
            }
        }
    }

    private static @Nullable String tooSmall(ConfigKey key) {
        return switch (key.name()) {
            // For these keys, 0 is valid.
            case "generation",
                    "shard",
                    "reply-limit",
                    "ready-timeout",
                    "dead-node-memory",
                    "push-pause",
                    "silence-timeout",
                    "pause-timeout",
                    "peer-port",
                    "max-event-streams",
                    "max-held-answers",
                    "event-log-bytes" -> null;
            default ->
                switch (key.type().placeholder()) {
                    case "DURATION" -> "0s";
                    case "N", "NUMBER", "SIZE" -> "0";
                    default -> null;
                };
        };
    }

    @Test
    void leavesTheGossipAddressOpenUnlessAnAddressIsGiven() {
        MemberLibraryOptions seeded =
                read(sources(Map.of("GOSSIP_SEED", "members:7280"))).member();
        assertThat(seeded.gossip().getNode().toJson().getString("listenAddress"))
                .isNull();
        assertThat(seeded.web().getHost()).isEqualTo("127.0.0.1");

        MemberLibraryOptions given =
                read(sources(Map.of(), "--listen-addr=127.0.0.1:10000")).member();
        assertThat(given.gossip().getNode().toJson().getString("listenAddress")).isEqualTo("127.0.0.1:10000");
    }

    @Test
    void readsThePeerPortAndIgnoresAServiceLink() {
        assertThat(peerPort(Map.of("GOSSIP_PEER_PORT", "7"))).isEqualTo(7);
        assertThat(peerPort(Map.of("GOSSIP_PEER_PORT", "7"), "--peer-port=8")).isEqualTo(8);
        assertThat(peerPort(Map.of("GOSSIP_PEER_PORT", "tcp://10.96.0.8:7281"))).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # options                                                                     | gossip address, if set
            --listen-addr=0.0.0.0:8080 --seed=members:7280                                |
            --listen-addr=[::]:8080 --seed=localhost:1,10.1.0.8:7280                      |
            --listen-addr=0.0.0.0:8080                                                    | 0.0.0.0:8080
            --listen-addr=0.0.0.0:8080 --seed=localhost:1,127.0.0.1:2                     | 0.0.0.0:8080
            --listen-addr=0.0.0.0:8080 --seed=members:7280 --advertise-addr=10.1.0.7:8080 | 0.0.0.0:8080
            --listen-addr=0.0.0.0:8080 --seed=members:7280 --gossip-addr=0.0.0.0:9        | 0.0.0.0:9
            --listen-addr=10.1.0.7:8080 --seed=members:7280                               | 10.1.0.7:8080
            --listen-addr=127.0.0.1:8080 --seed=members:7280                              | 127.0.0.1:8080
            """)
    void aWildcardHttpAddressLeavesTheGossipAddressToARemoteSeed(String options, @Nullable String gossip)
            throws IOException {
        MemberLibraryOptions member =
                read(sources(credentials(), options.split(" ", -1))).member();

        assertThat(member.gossip().getNode().toJson().getString("listenAddress"))
                .isEqualTo(gossip);
        assertThat(member.web().getPort()).isEqualTo(8080);
    }

    private Map<String, String> credentials() throws IOException {
        Path tokens = Files.writeString(directory.resolve("readers"), "reader-0123456789\n");
        return Map.of("GOSSIP_READ_TOKEN_FILE", tokens.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:80, false",
        "127.8.0.1:80, false",
        "[::1]:80, false",
        "localhost:80, false",
        "0.0.0.0:80, true",
        "[::]:80, true",
        "192.0.2.7:80, true",
        "[2001:db8::7]:80, true",
        "shop.example:80, true",
        "shop.localhost:80, true"
    })
    void httpNeedsATokenFileBeyondTheLoopback(String address, boolean needsTokens) throws IOException {
        String[] options = {"--listen-addr=" + address, "--gossip-addr=127.0.0.1:7280"};

        assertThat(read(sources(credentials(), options))
                        .member()
                        .web()
                        .getSecurity()
                        .getTokens())
                .hasSize(1);
        if (needsTokens) {
            assertThatThrownBy(() -> read(sources(Map.of(), options)))
                    .hasMessageContainingAll("--listen-addr", address, "--read-token-file");
        } else {
            assertThat(read(sources(Map.of(), options))
                            .member()
                            .web()
                            .getSecurity()
                            .isTokenRequired())
                    .isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --service=searcher                                   | 10.1.0.7:7280  | true
            --service=searcher                                   | 127.0.0.1:7280 | false
            --service=searcher --service-host=10.1.0.7:80        | 10.1.0.7:7280  | false
            --service=searcher --listen-addr=0.0.0.0:80          | 10.1.0.7:7280  | false
            --service=searcher --http-advertise-addr=10.1.0.7:80 | 10.1.0.7:7280  | false
            --service=none                                       | 10.1.0.7:7280  | false
            --seed=members:7280                                  | 10.1.0.7:7280  | false
            """)
    void warnsIfAServiceIsAnnouncedAtTheGossipAddress(String options, String advertised, boolean warns)
            throws IOException {
        ValidatedNodeConfig configuration = read(sources(credentials(), options.split(" ", -1)));

        assertThat(configuration.serviceWarning(GossipAddress.parse(advertised)).stream())
                .hasSize(warns ? 1 : 0)
                .allSatisfy(warning -> assertThat(warning).contains(advertised, "--service-host"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --seed=127.0.0.1:7280                         | api_gateway
            --seed=members:7280                           |
            --gossip-addr=10.1.0.7:7280                   |
            --listen-addr=0.0.0.0:80                      |
            --advertise-addr=10.1.0.7:7280                |
            --offer=fx=tcp://:9100                        |
            --seed=members:7280 --service-type=fx=true    |
            --seed=members:7280 --service-host=gateway:80 | api_gateway
            --seed=members:7280 --service=api_gateway     | api_gateway
            --offer=fx=tcp://:9100 --service=searcher     | searcher
            """)
    void hasTheDefaultServiceOnlyOnTheLoopbackAndWithoutAnOffer(String options, @Nullable String type)
            throws IOException {
        ServiceOffer service = read(sources(credentials(), options.split(" ", -1)))
                .member()
                .gossip()
                .getService();

        assertThat(service == null ? null : service.type()).isEqualTo(type);
    }

    @Test
    void saysWhoHasAVariableThatTheProgramLacks() {
        assertThat(sources(Map.of("GOSSIP_BUS_PORT", "7290")).warnings(new Properties()))
                .singleElement()
                .asString()
                .contains("GOSSIP_BUS_PORT", "only applications")
                .doesNotContain("unknown");
    }

    private int peerPort(Map<String, String> variables, String... options) {
        return read(sources(variables, options)).member().gossip().getNode().getPeerPort();
    }

    @Test
    void leavesAnUnknownLevelInTheVariableToTheLog() {
        assertThat(read(sources(Map.of("GOSSIP_LOG", "loud,debug"))).log().warnings())
                .hasSize(1);
        assertThatThrownBy(() -> read(sources(Map.of(), "--log=loud"))).hasMessageStartingWith("--log: 'loud'");
    }

    private ValidatedNodeConfig load(Map<String, String> variables, String... options) {
        List<String> all = new ArrayList<>(List.of("--config", file.toString()));
        all.addAll(Arrays.asList(options));
        return read(sources(variables, all.toArray(String[]::new)));
    }

    private static ValidatedNodeConfig read(ConfigSources sources) {
        return ValidatedNodeConfig.of(sources.read());
    }

    private static int fanout(ValidatedNodeConfig configuration) {
        return configuration.member().gossip().getNode().getFanout();
    }
}
