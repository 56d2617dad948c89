/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.type;

import io.gossip.config.internal.text.DurationText;
import io.gossip.config.internal.text.NumberText;
import io.gossip.config.internal.text.SizeText;
import io.gossip.transport.option.Form;
import io.gossip.transport.option.OptionException;
import java.math.BigDecimal;
import java.util.function.LongFunction;

/**
 * Whole numbers within bounds.
 *
 * @param <T> type of the number
 * @param unit what they count
 * @param least the smallest value
 * @param most the greatest value
 * @param narrow makes the type of a number that is within the bounds
 */
public record IntegerType<T extends Number>(Unit unit, long least, long most, LongFunction<T> narrow)
        implements Form<T> {
    /** What a number counts, for those who write it with a unit. */
    public enum Unit {
        /** Things. */
        NONE,
        /** Milliseconds. */
        MILLIS,
        /** Bytes. */
        BYTES
    }

    @Override
    public T read(String name, Object json) {
        return narrow.apply(within(name, whole(name, json)));
    }

    @Override
    public Object typed(String text) {
        return switch (unit) {
            case NONE -> NumberText.parse(text, NumberText.WHOLE, BigDecimal::longValueExact);
            case MILLIS -> millis(text);
            case BYTES -> SizeText.parse(text);
        };
    }

    private static long millis(String text) {
        try {
            return DurationText.parse(text).toMillis();
        } catch (ArithmeticException tooLong) {
            throw new IllegalArgumentException("is far too long: " + text);
        }
    }

    @Override
    public T checked(String name, T value) {
        within(name, value.longValue());
        return value;
    }

    private long within(String name, long value) {
        if (value < least || value > most) {
            throw switch (unit) {
                case NONE -> new OptionException(name, complaint(value, "", Long::toString));
                case MILLIS -> new OptionException(name, numbers -> complaint(value, "", numbers));
                case BYTES -> new OptionException(name, complaint(value, " bytes", Long::toString));
            };
        }
        return value;
    }

    private String complaint(long value, String unit, LongFunction<String> numbers) {
        return "must be between " + numbers.apply(least) + " and " + numbers.apply(most) + unit + ", was "
                + numbers.apply(value);
    }

    // Programs write whole numbers as 3.0 and 1e+06, too.
    private static long whole(String name, Object json) {
        OptionException.unless(json instanceof Number, name, Form.mustBe("a whole number", json));
        try {
            return new BigDecimal(json.toString()).longValueExact();
        } catch (ArithmeticException | NumberFormatException inexact) {
            throw new OptionException(name, Form.mustBe("a whole number of 64 bits", json));
        }
    }
}
