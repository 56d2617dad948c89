/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.value;

import io.gossip.config.internal.text.DurationText;
import io.gossip.config.internal.text.NumberText;
import io.gossip.core.detection.DetectorRule;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.transport.HostPort;
import io.gossip.transport.option.Form;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** From the text of an option to its value, complaints worded for one line of standard error. */
public final class Converters {
    private Converters() {}

    /** Registers the converters that go by type. */
    public static CommandLine register(CommandLine commandLine) {
        return commandLine
                .registerConverter(HostPort.class, text -> convert(text, Converters::hostPort))
                .registerConverter(Duration.class, text -> convert(text, DurationText::parse))
                .registerConverter(DetectorRule.class, text -> convert(text, DetectorRule::of))
                .registerConverter(ProtocolVersion.class, text -> convert(text, Converters::version))
                .registerConverter(InitialKey.class, text -> convert(text, InitialKey::parse))
                // Not Converters::truth: with two equal lambdas for an interface as old as picocli's, JDK 17 dies when
                // it archives the loaded classes.
                .registerConverter(boolean.class, text -> truth(text))
                .registerConverter(Boolean.class, text -> truth(text))
                .registerConverter(int.class, text -> whole(text, BigDecimal::intValueExact))
                .registerConverter(Integer.class, text -> whole(text, BigDecimal::intValueExact))
                .registerConverter(long.class, text -> whole(text, BigDecimal::longValueExact))
                .registerConverter(Long.class, text -> whole(text, BigDecimal::longValueExact))
                .registerConverter(
                        double.class,
                        text -> convert(
                                text, typed -> NumberText.parse(typed, NumberText.ANY, BigDecimal::doubleValue)));
    }

    /** {@return the text of an option as JSON holds it, not yet checked for bounds: all that is wrong is told at once} */
    public static Object json(Form<?> form, String text) {
        return convert(text, form::typed);
    }

    private static ProtocolVersion version(String text) {
        return Arrays.stream(ProtocolVersion.values())
                .filter(version -> version.name().equalsIgnoreCase(text))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("expected v0, v1 or v2, got '" + text + "'"));
    }

    private static Boolean truth(String text) {
        return (Boolean) json(Form.truth(), text);
    }

    private static <T> T whole(String text, Function<BigDecimal, T> exact) {
        return convert(text, typed -> NumberText.parse(typed, NumberText.WHOLE, exact));
    }

    private static HostPort hostPort(String text) {
        return HostPort.parse("the value", text);
    }

    private static <T> T convert(String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
