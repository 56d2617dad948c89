/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.config.internal.source.CredentialVariable;
import io.gossip.config.internal.text.QuoteStripper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The format that secrets and tokens share: one entry per line, or in a variable also between commas. Blank lines and lines that start with {@code #} are ignored. It guesses
 * no other encoding, but its errors name the mistakes that ordinary tools make. They never quote an entry.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class CredentialEntries {
    private static final int MAX_ERRORS = 10;
    private static final Pattern ASSIGNMENT = Pattern.compile("(export +)?GOSSIP_[A-Z_]+=.*");

    /** OpenSSL wraps Base64 after 64 characters, and the command {@code base64} after 76. */
    private static final Pattern FULL_BASE64_LINE = Pattern.compile("[A-Za-z0-9+/]{64}([A-Za-z0-9+/]{12})?");

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]+={0,2}");

    private final String source;
    private final List<String> lines;
    private final IntFunction<String> position;

    private CredentialEntries(String source, List<String> lines, IntFunction<String> position) {
        this.source = source;
        this.lines = lines;
        this.position = position;
    }

    /** {@return the lines of a file} Throws what {@link CredentialFile#text} throws. */
    public static CredentialEntries of(CredentialFile file) throws IOException {
        return new CredentialEntries(
                file.path().toString(),
                file.text().lines().map(String::strip).toList(),
                line -> file.path() + ":" + line);
    }

    /** {@return the entries of a variable, or null if it is not set} As with every variable, an empty one sets nothing. */
    public static @Nullable CredentialEntries of(CredentialVariable credential, Map<String, String> variables) {
        String name = credential.variable();
        String value = variables.getOrDefault(name, "");
        if (value.isBlank()) {
            return null;
        }
        List<String> entries = QuoteStripper.unquoted(value)
                .lines()
                .filter(CredentialEntries::isEntry) // first, because a comment can have commas
                .flatMap(line -> Stream.of(line.split(",", -1)))
                .map(String::strip)
                .toList();
        return new CredentialEntries(name, entries, number -> name + ", entry " + number);
    }

    /** {@return the error for a file that is set beside this variable, and holds something else} */
    public IllegalArgumentException differsFrom(Path file) {
        return new IllegalArgumentException(
                source + " and the file " + file + " differ, so it is unclear which applies."
                        + " Give both the same entries, or start the member with only one of them");
    }

    /** {@return the name of the file or the variable} */
    public String source() {
        return source;
    }

    /** {@return whether there is not even a comment} */
    public boolean isBlank() {
        return lines.stream().allMatch(String::isEmpty);
    }

    /** {@return whether a line is neither blank nor a comment} */
    public static boolean isEntry(String line) {
        return !line.isBlank() && !line.strip().startsWith("#");
    }

    /**
     * Parses the entries.
     *
     * @param parser throws an {@link IllegalArgumentException} that does not quote the entry
     * @throws IllegalArgumentException with the position and the cause of the first error; it has the others as suppressed ones
     */
    public <T> List<T> parse(Function<String, T> parser) {
        List<T> entries = new ArrayList<>();
        List<IllegalArgumentException> errors = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            if (isEntry(lines.get(i))) {
                try {
                    rejectKnownMistakes(lines.get(i));
                    entries.add(parser.apply(lines.get(i)));
                } catch (IllegalArgumentException invalid) {
                    errors.add(new IllegalArgumentException(
                            position.apply(i + 1) + ": " + invalid.getMessage() + wrappingAdvice(i)));
                }
            }
        }
        if (!errors.isEmpty()) {
            errors.stream().skip(1).limit(MAX_ERRORS - 1).forEach(errors.getFirst()::addSuppressed);
            throw errors.getFirst();
        }
        return entries;
    }

    private static void rejectKnownMistakes(String line) {
        if (line.indexOf('\uFEFF') >= 0) {
            throw new IllegalArgumentException("the line has a byte order mark, as when files from a Windows editor"
                    + " are joined. Remove it, or save the files as UTF-8 without that mark");
        }
        if (ASSIGNMENT.matcher(line).matches()) {
            throw new IllegalArgumentException(
                    "the line sets a variable, as in NAME=VALUE. Remove the name and the equals sign");
        }
    }

    private String wrappingAdvice(int index) {
        boolean mayBeWrapped = index > 0
                && FULL_BASE64_LINE.matcher(lines.get(index - 1)).matches()
                && BASE64.matcher(lines.get(index)).matches();
        return mayBeWrapped
                ? ". If a tool such as 'openssl rand -base64' has wrapped the previous line, remove the line break"
                : "";
    }
}
