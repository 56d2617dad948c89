/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import io.gossip.config.internal.text.QuoteStripper;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.internal.index.OfferKey;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the setting {@code offer}: {@code NAME=http://:PORT/PATH} or {@code NAME=tcp://:PORT}, and then {@code +KEY=VALUE} for
 * each entry of the metadata.
 *
 * <p>The separator is {@code +} because no shell, variable or file format gives it a meaning. {@code #} starts comments, {@code &} and
 * {@code ;} end commands, and a comma separates the entries of a variable. These are refused, like inner quotes and placeholders, so that a
 * mistake is not published as metadata.
 *
 * @param key what the member publishes
 * @param path the target of the HTTP check; null if the check only connects
 */
public record OfferEntry(OfferKey key, @Nullable String path) {
    /** A reload holds the old and the new offers at once. */
    private static final int MAX_BYTES = OfferKey.MAX_BYTES / 2;

    private static final NodeIdentity LONGEST_HOST =
            new NodeIdentity("anybody", 1, GossipAddress.parse("[2001:1111:2222:3333:4444:5555:6666:7777]:1"));

    private static final Pattern CHECK = Pattern.compile("(?s)(http|tcp)://([^/]*):([^/:\\]]*)(/.*)?");
    private static final Pattern BAD_IN_PATH = Pattern.compile("%(?!\\p{XDigit}{2})|[^A-Za-z0-9_.~:/@=?&%-]");
    private static final Pattern BAD_IN_VALUE = Pattern.compile("%(?!\\p{XDigit}{2})|[^\\p{L}\\p{M}\\p{N}_.~:/@=%-]");

    /** {@return the valid entries of the setting} The others are reported to {@code errors}. */
    static List<OfferEntry> parseAll(Map<String, String> setting, ValidationErrorCollector errors) {
        List<OfferEntry> entries = new ArrayList<>();
        setting.forEach((name, text) -> {
            try {
                entries.add(parse(name, text));
            } catch (IllegalArgumentException invalid) {
                errors.add("--offer", "'" + name + "': " + invalid.getMessage());
            }
        });
        int bytes = entries.stream()
                .mapToInt(entry -> entry.key.bytes(LONGEST_HOST))
                .sum();
        if (bytes > MAX_BYTES) {
            errors.add(
                    "--offer",
                    "the offers take " + bytes + " bytes, and the limit is " + MAX_BYTES
                            + "; use less metadata or fewer offers");
        }
        return List.copyOf(entries);
    }

    private static OfferEntry parse(String name, String text) {
        // A properties file keeps the quotes around a text, and the spaces at the end of a line.
        List<String> parts = Arrays.asList(QuoteStripper.unquoted(text).split("\\+", -1));
        Matcher check = CHECK.matcher(parts.get(0));
        require(check.matches(), "expected http://:PORT/PATH or tcp://:PORT, got '" + text + "'");
        require(
                check.group(2).isEmpty(),
                "an offer is always at the member's advertised host; remove '" + check.group(2)
                        + "', and keep the colon before the port");
        require(
                check.group(3).matches("[0-9]{1,5}"),
                "the port must be a number from 1 to 65535, got '" + check.group(3) + "'");
        String path = check.group(4);
        if (check.group(1).equals("tcp")) {
            require(path == null, "a tcp check only connects; remove the path '" + path + "', or use http");
        } else {
            require(path != null, "an http check needs a path, as in http://:" + check.group(3) + "/health");
            requireEncoded("the path", check.group(4), BAD_IN_PATH);
        }
        int port = Integer.parseInt(check.group(3));
        require(port >= 1 && port <= 0xffff, "the port must be a number from 1 to 65535, got '" + port + "'");
        return new OfferEntry(
                new OfferKey(name, port, null, List.of(), false, metadata(parts.subList(1, parts.size()))), path);
    }

    private static Map<String, String> metadata(List<String> pairs) {
        Map<String, String> metadata = new TreeMap<>();
        for (String pair : pairs) {
            int equals = pair.indexOf('=');
            require(
                    equals > 0,
                    "expected metadata as +KEY=VALUE, got '+" + pair + "'; write a plus in a path or value as %2B");
            String key = pair.substring(0, equals);
            String encoded = pair.substring(equals + 1);
            requireEncoded("the value of '" + key + "'", encoded, BAD_IN_VALUE);
            String value = URLDecoder.decode(encoded, StandardCharsets.UTF_8);
            require(value.indexOf('\uFFFD') < 0, "the value of '" + key + "' is not UTF-8: " + encoded);
            require(metadata.put(key, value) == null, "the metadata key '" + key + "' is given twice");
        }
        return metadata;
    }

    private static void requireEncoded(String what, String text, Pattern forbidden) {
        Matcher bad = forbidden.matcher(text);
        if (bad.find()) {
            String advice = switch (bad.group()) {
                case "$", "{" -> "placeholders are not expanded";
                case "," -> "give each offer as an entry of its own";
                default -> "metadata is written as +KEY=VALUE";
            };
            String encoded = HexFormat.of()
                    .withPrefix("%")
                    .withUpperCase()
                    .formatHex(bad.group().getBytes(StandardCharsets.UTF_8));
            throw new IllegalArgumentException(what + " contains '" + bad.group() + "', in '" + text + "'; " + advice
                    + ", and the character itself is written as " + encoded);
        }
    }

    private static void require(boolean condition, String reason) {
        if (!condition) {
            throw new IllegalArgumentException(reason);
        }
    }
}
