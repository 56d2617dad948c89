/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.decode;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.FailureMessageFormatter;
import io.gossip.core.internal.wire.Dissection;
import io.gossip.core.internal.wire.Undecodable;
import io.gossip.core.wire.DecodeError;
import io.gossip.core.wire.Malformed;
import io.gossip.transport.internal.security.ReplayProtectedDatagramEncryption;

/** Prints one datagram as indented JSON, or reports why it is malformed. */
final class DatagramJsonPrinter {
    private DatagramJsonPrinter() {}

    /** {@return the exit status: 0 for a well-formed datagram, 1 for a malformed one} */
    static int print(byte[] datagram, CommandStreams streams) {
        Dissection dissection = DatagramJsonConverter.dissect(datagram);
        return dissection instanceof Undecodable undecodable
                ? printError(undecodable.defect(), datagram, streams)
                : printJson(DatagramJsonConverter.toJson(dissection), streams);
    }

    private static int printJson(ObjectNode json, CommandStreams streams) {
        DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter().withObjectIndenter(indenter);
        printer.indentArraysWith(indenter);
        try {
            streams.json(new ObjectMapper().writer(printer).writeValueAsString(json));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(
                    "cannot serialize the decoded datagram as JSON. This is a bug; please report it with the datagram",
                    e);
        }
        return 0;
    }

    private static boolean isHex(byte[] text) {
        try {
            return HexParser.parse(text).length > 0;
        } catch (HexParser.NotHexException e) {
            return false;
        }
    }

    private static String advice(Malformed malformed, byte[] datagram) {
        if (malformed.error() == DecodeError.BAD_MAGIC && isHex(datagram)) {
            return "; the input looks like hexadecimal text, so add --hex";
        }
        return ReplayProtectedDatagramEncryption.isEncrypted(datagram)
                ? "; the datagram is encrypted, and only unencrypted datagrams can be decoded"
                : "; check that the input is one complete UDP payload, without IP and UDP headers";
    }

    private static int printError(Malformed malformed, byte[] datagram, CommandStreams streams) {
        streams.err()
                .print(malformed.error() + " at offset " + malformed.offset() + ": "
                        + FailureMessageFormatter.oneLine(malformed.reason()) + advice(malformed, datagram) + "\n");
        streams.err().flush();
        return 1;
    }
}
