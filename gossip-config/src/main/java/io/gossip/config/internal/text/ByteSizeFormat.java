/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses and formats sizes in bytes, such as {@code 65536}, {@code 64KiB}, {@code 1.5MiB}, {@code 1MB} and
 * {@code 1e+06}.
 */
public final class ByteSizeFormat {
    /** The phrase that follows "expected" in error messages. */
    public static final String EXPECTED = "a size like 65536, 64KiB or 1MiB";

    /** The accepted syntax, as a regular expression that is valid in Java and JSON Schema. */
    public static final String PATTERN =
            "([0-9]{1,18}(?:\\.[0-9]{1,18})?(?:[eE][+]?[0-9]{1,2})?) *([kKMGT]?B|[Bb]ytes?|[kKmMgGtT][iI][bB]?)?";

    private static final Pattern TEXT = Pattern.compile(PATTERN);
    private static final Pattern AMBIGUOUS_UNIT = Pattern.compile("[0-9.]+ *[kKmMgGtT]");
    private static final Map<String, Long> BYTES_PER_UNIT = Map.of(
            "k",
            1_000L,
            "m",
            1_000_000L,
            "g",
            1_000_000_000L,
            "t",
            1_000_000_000_000L,
            "ki",
            1L << 10,
            "mi",
            1L << 20,
            "gi",
            1L << 30,
            "ti",
            1L << 40);

    private ByteSizeFormat() {}

    /**
     * Parses a size.
     *
     * @throws IllegalArgumentException if the text is malformed, out of range or not a whole number of bytes
     */
    public static long parse(String text) {
        Matcher matcher = TEXT.matcher(text);
        if (matcher.matches()) {
            String unit = Objects.requireNonNullElse(matcher.group(2), "")
                    .toLowerCase(Locale.ROOT)
                    .replaceFirst("b(ytes?)?$", "");
            BigDecimal bytes = BigDecimal.valueOf(BYTES_PER_UNIT.getOrDefault(unit, 1L));
            try {
                return new BigDecimal(matcher.group(1)).multiply(bytes).longValueExact();
            } catch (ArithmeticException inexact) {
                // Reported below, like malformed text.
            }
        }
        String hint = AMBIGUOUS_UNIT.matcher(text).matches()
                ? ": the unit is ambiguous; write kB, MB or GB (powers of 1000), or KiB, MiB or GiB (powers of 1024)"
                : "";
        String rangeHint = matcher.matches() ? ": the size must be a whole number of bytes, below 8 EiB" : "";
        throw new IllegalArgumentException("expected " + EXPECTED + ", got '" + text + "'" + hint + rangeHint);
    }

    /** {@return a size in the largest binary unit that represents it exactly} */
    public static String ofBytes(long bytes) {
        return Stream.of("Gi", "Mi", "Ki")
                .filter(unit -> bytes != 0 && bytes % bytesPer(unit) == 0)
                .findFirst()
                .map(unit -> bytes / bytesPer(unit) + unit + "B")
                .orElse(Long.toString(bytes));
    }

    private static long bytesPer(String unit) {
        return Objects.requireNonNull(BYTES_PER_UNIT.get(unit.toLowerCase(Locale.ROOT)));
    }
}
