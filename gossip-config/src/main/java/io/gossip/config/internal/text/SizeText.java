/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Numbers of bytes as people and programs write them: {@code 65536}, {@code 64KiB}, {@code 1.5MiB}, {@code 1MB}, {@code 1e+06}. */
public final class SizeText {
    /** What is expected, for complaints. */
    public static final String EXPECTED = "a size like 65536, 64KiB or 1MiB";

    /** What the text matches, in the syntax that Java and JSON Schema have in common. */
    public static final String PATTERN =
            "([0-9]{1,18}(?:\\.[0-9]{1,18})?(?:[eE][+]?[0-9]{1,2})?) *([kKMGT]?B|[Bb]ytes?|[kKmMgGtT][iI][bB]?)?";

    private static final Pattern TEXT = Pattern.compile(PATTERN);
    private static final Pattern TWO_MEANINGS = Pattern.compile("[0-9.]+ *[kKmMgGtT]");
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

    private SizeText() {}

    /**
     * Reads a number of bytes.
     *
     * @throws IllegalArgumentException saying what is expected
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
            } catch (ArithmeticException noWholeNumber) {
                // The same complaint as for any other text.
            }
        }
        String hint =
                TWO_MEANINGS.matcher(text).matches() ? ": is that 1000 or 1024? kB, MB, GB or KiB, MiB, GiB tell" : "";
        throw new IllegalArgumentException("expected " + EXPECTED + ", got '" + text + "'" + hint);
    }

    /** {@return the shortest text that stands for as many bytes} */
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
