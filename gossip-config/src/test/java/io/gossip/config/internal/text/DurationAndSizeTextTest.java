/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DurationAndSizeTextTest {
    @ParameterizedTest
    @CsvSource({
        "100ms, PT0.1S",
        "1s, PT1S",
        "1.5s, PT1.5S",
        "10m, PT10M",
        "24h, PT24H",
        "7d, PT168H",
        "1w, PT168H",
        "1h30m, PT1H30M",
        "10m0s, PT10M",
        "1d2h3m4.5s, PT26H3M4.5S",
        "250us, PT0.00025S",
        "5ns, PT0.000000005S",
        "PT0.5S, PT0.5S",
        "pt2h, PT2H",
        "P1D, PT24H",
        "0s, PT0S",
        "0, PT0S",
        "10 s, PT10S",
        "'  500 ms ', PT0.5S",
        "1h 30 min, PT1H30M",
        "10min, PT10M",
        "2 Minutes, PT2M",
        "1H, PT1H",
        "3 hrs, PT3H",
        "10SEC, PT10S",
        "1 Day, PT24H",
        "2weeks, PT336H",
        "5\u00b5s, PT0.000005S",
        "7 microseconds, PT0.000007S",
        "8 millis, PT0.008S",
        ".5s, PT0.5S",
        "P1W, PT168H",
        "P1DT2H, PT26H",
        "'PT1,5S', PT1.5S",
        "PT0.5H, PT30M"
    })
    void readsDurations(String text, Duration expected) {
        assertThat(DurationFormat.parse(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "1",
                "s",
                "-1s",
                "PT-1S",
                "1.s",
                "1m30",
                "1m,30s",
                "P",
                "PT",
                "P1DT",
                "NaN",
                "1e3s",
                "1 5s",
                "1:30",
                "999999999999w 999999999999w 999999999999w 999999999999w 999999999999w 999999999999w 999999999999w 999999999999w"
                        + " 999999999999w 999999999999w 999999999999w 999999999999w 999999999999w 999999999999w 999999999999w"
                        + " 999999999999w"
            })
    void rejectsMalformedDurations(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DurationFormat.parse(text))
                .withMessageContaining("'" + text + "'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10    | 10s or 10ms",
                "10m0  | 10m0s or 10m0ms",
                "1h30  | 1h30m or 1h30s",
                "1,5s  | 1.5s or 15s",
                "1M    | months and years in days",
                "2 years | months and years in days",
                "P1Y   | months and years in days"
            })
    void listsTheAlternativesForAnAmbiguousDuration(String text, String advice) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DurationFormat.parse(text))
                .withMessageContaining("write " + advice);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "65536, 65536",
        "12B, 12",
        "64KiB, 65536",
        "1MiB, 1048576",
        "1mib, 1048576",
        "64 KIB, 65536",
        "512 bytes, 512",
        "1TB, 1000000000000",
        "1 MiB, 1048576",
        "2GiB, 2147483648",
        "64Mi, 67108864",
        "1kB, 1000",
        "3MB, 3000000",
        "1.5MiB, 1572864",
        "1e+06, 1000000",
        "1.048576e+06, 1048576",
        "65536.0, 65536"
    })
    void readsSizes(String text, long expected) {
        assertThat(ByteSizeFormat.parse(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "-1", "1.5", "1e-3", "MiB", "1mb", "8b", "1PB", "1 000", "999999999999999999GiB", "0x10"})
    void rejectsMalformedSizes(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ByteSizeFormat.parse(text))
                .withMessageContaining("'" + text + "'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"16K", "1 M", "2g"})
    void listsTheAlternativesForAnAmbiguousSize(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ByteSizeFormat.parse(text))
                .withMessageEndingWith(
                        "'" + text
                                + "': the unit is ambiguous; write kB, MB or GB (powers of 1000), or KiB, MiB or GiB (powers of 1024)");
    }
}
