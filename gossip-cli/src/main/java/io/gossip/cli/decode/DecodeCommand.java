/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.decode;

import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.FailureMessageFormatter;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code gossip decode}: prints the contents of a datagram. */
@Command(
        name = "decode",
        description = "Decode a gossip datagram and print it as JSON.",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        footer = {
            "",
            "Files and standard input are read as raw bytes, or as hexadecimal text if --hex is"
                    + " given without a value. The default input is standard input.",
            "Hexadecimal text can have the forms '53 b0', '53:b0', '0x53, 0xb0' and '\\x53\\xb0'.",
            "With --lines, a malformed datagram yields an object 'error' with 'code', 'offset' and 'message'.",
            "Exit status: 0 decoded, 1 malformed or unreadable input, 2 usage error."
        })
public final class DecodeCommand implements Callable<Integer> {
    /** Far larger than any datagram. The limit rejects a wrong file without reading all of it. */
    private static final int MAX_INPUT_BYTES = 4 * 1024 * 1024;

    private static final String WITHOUT_VALUE = "\0";
    private static final String STANDARD_INPUT = "-";

    @Option(
            names = "--hex",
            arity = "0..1",
            fallbackValue = WITHOUT_VALUE,
            paramLabel = "HEX",
            description = "The datagram as hexadecimal text. Without a value, reads the file or standard input as"
                    + " hexadecimal text.")
    @Nullable
    String hex;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "File that contains one datagram, or - for standard input.")
    @Nullable
    String file;

    @Option(
            names = "--lines",
            description = "Decode each input line as one hexadecimal datagram, and print one line of JSON for it.")
    boolean lines;

    @Parameters(arity = "0..1", paramLabel = "INPUT", description = "Use - to read standard input.")
    @Nullable
    String source;

    @Spec
    @Nullable
    CommandSpec spec;

    private final CommandStreams streams;

    public DecodeCommand(CommandStreams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        String input = input();
        if (lines) {
            return readFrom(input, in -> new HexLineToJsonDecoder(in, streams.out()).run());
        }
        try {
            return DatagramJsonPrinter.print(datagram(input), streams);
        } catch (HexParser.NotHexException e) {
            throw usageError("invalid hexadecimal input: " + e.getMessage()
                    + ". Pass two digits per byte. To read raw bytes, use --file or standard input without --hex");
        }
    }

    /** {@return the input to read, after checking the options for conflicts} */
    private String input() {
        if (STANDARD_INPUT.equals(hex)) {
            // "--hex -" means the option without a value, followed by "-" for standard input.
            hex = WITHOUT_VALUE;
            source = source == null ? STANDARD_INPUT : STANDARD_INPUT + source;
        }
        if (source != null && !source.equals(STANDARD_INPUT)) {
            throw usageError("unexpected argument '" + source + "'. To read a file, use --file");
        }
        int sources = (givenHex() != null ? 1 : 0) + (file != null ? 1 : 0) + (source != null ? 1 : 0);
        if (sources > 1) {
            throw usageError("conflicting inputs: use only one of --hex HEX, --file and -");
        }
        if (lines && givenHex() != null) {
            throw usageError("--lines reads --file or standard input, so it cannot be combined with --hex HEX");
        }
        return file != null ? file : STANDARD_INPUT;
    }

    private @Nullable String givenHex() {
        return WITHOUT_VALUE.equals(hex) ? null : hex;
    }

    private byte[] datagram(String input) throws HexParser.NotHexException {
        String given = givenHex();
        if (given != null) {
            return HexParser.parse(given);
        }
        byte[] bytes = readFrom(input, DecodeCommand::readAll);
        return hex == null ? bytes : HexParser.parse(bytes);
    }

    private <T> T readFrom(String input, InputReader<T> reader) {
        try (InputStream in = input.equals(STANDARD_INPUT) ? streams.in() : open(Path.of(input))) {
            return reader.read(in);
        } catch (IOException | RuntimeException e) {
            if (e instanceof CommandException refused) {
                throw refused;
            }
            throw new CommandException(
                    "cannot read " + (input.equals(STANDARD_INPUT) ? "standard input" : input) + ": "
                            + FailureMessageFormatter.reason(e),
                    e);
        }
    }

    /**
     * Opens a {@link FileInputStream}, because a stream from {@link Files} cannot report whether a pipe such as
     * {@code /dev/stdin} has data available.
     */
    private static InputStream open(Path file) throws IOException {
        file.getFileSystem().provider().checkAccess(file, AccessMode.READ);
        return new FileInputStream(file.toFile());
    }

    private static byte[] readAll(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MAX_INPUT_BYTES + 1);
        if (bytes.length > MAX_INPUT_BYTES) {
            throw new CommandException("the input exceeds " + MAX_INPUT_BYTES
                    + " bytes, which is too large for a datagram. Pass a single UDP payload");
        }
        return bytes;
    }

    private ParameterException usageError(String message) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }

    /** A function that reads from an open input. */
    private interface InputReader<T> {
        T read(InputStream in) throws IOException;
    }
}
