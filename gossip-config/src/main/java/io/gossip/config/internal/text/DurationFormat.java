/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses and formats durations such as {@code 100ms}, {@code 1.5s}, {@code 1h30m}, {@code 10 min}, {@code 1W} and ISO
 * 8601. Ambiguous input is rejected with an error that lists the alternatives.
 */
public final class DurationFormat {
    /** The phrase that follows "expected" in error messages. */
    public static final String EXPECTED = "a duration like 100ms, 1s, 10m, 24h or PT1S";

    private static final String MINUTE = "m"; // the only case-sensitive unit, because M may mean months
    private static final Map<String, Long> NANOS_PER_UNIT = new LinkedHashMap<>();

    static {
        NANOS_PER_UNIT.put("n(ano)?s(ec(ond)?s?)?", 1L);
        NANOS_PER_UNIT.put("(u|\u00b5|\u03bc|micro)s(ec(ond)?s?)?", 1_000L);
        NANOS_PER_UNIT.put("m(illi)?s(ec(ond)?s?)?", 1_000_000L);
        NANOS_PER_UNIT.put("s(ec(ond)?s?)?", 1_000_000_000L);
        NANOS_PER_UNIT.put(MINUTE, 60_000_000_000L);
        NANOS_PER_UNIT.put("min(ute)?s?", 60_000_000_000L);
        NANOS_PER_UNIT.put("h((ou)?rs?)?", 3_600_000_000_000L);
        NANOS_PER_UNIT.put("d(ays?)?", 86_400_000_000_000L);
        NANOS_PER_UNIT.put("w(eeks?)?", 604_800_000_000_000L);
    }

    private static final String UNIT = NANOS_PER_UNIT.keySet().stream()
            .map(names -> names.equals(MINUTE) ? names : inAnyCase(names))
            .collect(Collectors.joining("|", "(", ")"));
    private static final String ISO_NUMBER = "([0-9]{1,12}([.,][0-9]{1,9})?";

    /** The accepted syntax, as a regular expression that is valid in Java, JSON Schema and Go. */
    public static final String PATTERN =
            " *0+ *|( *([0-9]{1,12}([.][0-9]{1,9})?|[.][0-9]{1,9}) *" + UNIT + ")+ *| *[Pp](" + ISO_NUMBER
                    + "[WwDd])+([Tt]" + ISO_NUMBER + "[HhMmSs])+)?|[Tt]" + ISO_NUMBER + "[HhMmSs])+) *";

    private static final Pattern TEXT = Pattern.compile(PATTERN);
    private static final Pattern NUMBER_AND_UNIT = Pattern.compile("([0-9.]+) *([^0-9. ]+)");
    private static final BigDecimal NANOS_PER_SECOND = BigDecimal.valueOf(1_000_000_000L);

    private static final Pattern WITHOUT_UNIT = Pattern.compile("([0-9][0-9A-Za-z. ]*[A-Za-z ])?[0-9.]*[0-9]");
    private static final Pattern COMMA = Pattern.compile("[0-9]+,[0-9]+[^,]*");
    private static final Pattern MONTHS = Pattern.compile(".*[0-9] *(M|(?i:mo|months?|y|yrs?|years?))([Tt].*)?");

    private DurationFormat() {}

    /**
     * Parses a non-negative duration.
     *
     * @throws IllegalArgumentException if the text is malformed or out of range
     */
    public static Duration parse(String text) {
        try {
            if (TEXT.matcher(text).matches()) {
                return sum(text.strip().toLowerCase(Locale.ROOT));
            }
        } catch (ArithmeticException outOfRange) {
            // Reported below, like malformed text.
        }
        throw new IllegalArgumentException("expected " + EXPECTED + ", got '" + text + "'" + advice(text.strip()));
    }

    private static Duration sum(String text) {
        String parts = text.startsWith("p") ? text.replaceAll("[pt]", "").replace(',', '.') : text;
        BigDecimal nanos = BigDecimal.ZERO;
        for (Matcher part = NUMBER_AND_UNIT.matcher(parts); part.find(); ) {
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(nanosPer(part.group(2))));
        }
        BigDecimal[] seconds = nanos.divideAndRemainder(NANOS_PER_SECOND);
        return Duration.ofSeconds(seconds[0].longValueExact(), seconds[1].longValue());
    }

    private static BigDecimal nanosPer(String unit) {
        return NANOS_PER_UNIT.entrySet().stream()
                .filter(names -> unit.matches(names.getKey()))
                .findFirst()
                .map(names -> BigDecimal.valueOf(names.getValue()))
                .orElseThrow();
    }

    /** Returns advice for ambiguous input, or an empty string. */
    private static String advice(String text) {
        if (COMMA.matcher(text).matches()) {
            return ": the comma is ambiguous; write " + text.replace(',', '.') + " or " + text.replace(",", "");
        }
        if (WITHOUT_UNIT.matcher(text).matches()) {
            boolean afterHours = text.matches("(?i).*h[a-z]* *[0-9.]+");
            return ": the unit is missing; write " + text + (afterHours ? "m" : "s") + " or " + text
                    + (afterHours ? "s" : "ms");
        }
        return MONTHS.matcher(text).matches() ? ": m means minutes; write months and years in days, like 30d" : "";
    }

    private static String inAnyCase(String names) {
        return Pattern.compile("[a-z]")
                .matcher(names)
                .replaceAll(letter -> "[" + letter.group().toUpperCase(Locale.ROOT) + letter.group() + "]");
    }

    /** {@return a duration in the largest unit that represents it exactly} */
    public static String ofMillis(long millis) {
        return Stream.of("d", "h", "m", "s")
                .filter(unit -> millis != 0 && millis % millisPer(unit) == 0)
                .findFirst()
                .map(unit -> millis / millisPer(unit) + unit)
                .orElse(millis + "ms");
    }

    private static long millisPer(String unit) {
        return nanosPer(unit).longValue() / 1_000_000;
    }
}
