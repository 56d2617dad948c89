/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Black-box tests of the packaged program: arguments, exit statuses and output streams. */
final class ProgramIT {
    /** The example SYN from docs/internals/protocol.md. */
    private static final String SYN = "53b00000" + "0100" + "02006e31" + "0100000000000000" + "047f000001701c"
            + "0200000000000000" + "0000000000000000" + "0000000000000000" + "0900636c75737465722d61";

    @Test
    void decodesADatagram() throws JsonProcessingException {
        CommandResult run = GossipProcess.run("", "decode", "--hex", SYN);
        JsonNode json = new ObjectMapper().readTree(run.out());

        assertThat(run.err()).isEmpty();
        assertThat(run.status()).isZero();
        assertThat(json.path("type").asText()).isEqualTo("Syn");
        assertThat(json.path("clusterId").asText()).isEqualTo("cluster-a");
        assertThat(json.at("/digest/entries/0/nodeId").asText()).isEqualTo("n1");
    }

    @Test
    void decodesLines() {
        CommandResult run = GossipProcess.run(SYN + "\n\n53b00003\n", "decode", "--lines");

        assertThat(run.status()).isZero();
        assertThat(run.err()).isEmpty();
        assertThat(run.out().lines())
                .hasSize(3)
                .allMatch(line -> line.startsWith("{") && line.endsWith("}"))
                .element(1)
                .asString()
                .startsWith("{\"error\":{\"code\":\"SHORT_HEADER\"");
    }

    @Test
    void writesUtf8InTheLocaleC() {
        // A Syn with no digest and the cluster id "ü☃".
        CommandResult run = GossipProcess.run("", "decode", "--hex", "53b00000" + "0000" + "0500c3bce29883");

        assertThat(run.out()).contains("\"\u00fc\u2603\"");
    }

    @Test
    void readsArgumentsAsUtf8InTheLocaleC() {
        assertThat(GossipProcess.run("", "--\u00fcber").err())
                .isEqualTo("gossip: unknown option '--\u00fcber' (see gossip --help)\n");
    }

    @ParameterizedTest
    @CsvSource({
        "1, decode --hex 53b0",
        "1, decode --file /no/such/file",
        "2, decode --hex 5",
        "2, --bogus",
        "2, bogus",
        "2, node --gossip-interval soon",
        "2, node --advertise-addr 0.0.0.0:0",
        "2, node --service toaster",
        "2, node --listen-addr 0.0.0.0:0 --gossip-addr 127.0.0.1:0",
        "1, node --listen-addr 127.0.0.1:0 --gossip-addr no-such-host.invalid:0"
    })
    void reportsErrorInOneLine(int status, String args) {
        CommandResult run = GossipProcess.run("", args.split(" "));

        assertThat(run.status()).isEqualTo(status);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).hasLineCount(1).endsWith("\n");
    }

    @Test
    void runsMemberWithNoticeIfNoArgumentIsGiven() {
        try (GossipProcess bare = GossipProcess.start(Map.of("GOSSIP_LISTEN_ADDR", "127.0.0.1:0"))) {
            bare.awaitOut("state +(http://\\S+)");
            assertThat(bare.err())
                    .startsWith(
                            "gossip: no command given, so running 'gossip node'. Run 'gossip help' to list the commands\n");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void runsWithoutAWritableTemporaryDirectory() {
        // The directory /proc is not writable.
        try (GossipProcess child = GossipProcess.start(
                List.of("-Djava.io.tmpdir=/proc"), Map.of(), "node", "--listen-addr", "127.0.0.1:0")) {
            child.awaitErr("HTTP of ");
        }
    }

    @Test
    void showsItsVersion() {
        CommandResult run = GossipProcess.run("", "--version");

        assertThat(run.out()).matches("gossip \\d+\\.\\d+\\..+\n");
        assertThat(run.status()).isZero();
    }
}
