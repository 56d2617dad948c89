/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import java.math.BigDecimal;
import java.util.function.Function;

/** Numbers as people and programs write them: also 3.0 and 1e+06 for whole ones. */
public final class NumberText {
    /** What is expected where a whole number is, for complaints. */
    public static final String WHOLE = "a whole number";

    /** What is expected where any number is, for complaints. */
    public static final String ANY = "a number";

    private static final int MOST_DIGITS = 400;

    private NumberText() {}

    /**
     * Reads a number.
     *
     * @param expected {@link #WHOLE} or {@link #ANY}
     * @param exact to the type that is wanted; throws {@link ArithmeticException} if the number is none
     * @throws IllegalArgumentException saying what is expected
     */
    public static <T> T parse(String text, String expected, Function<BigDecimal, T> exact) {
        try {
            BigDecimal number = new BigDecimal(text.strip());
            if ((long) number.precision() - number.scale() > MOST_DIGITS) {
                throw new ArithmeticException("1e999999999 would fill the memory");
            }
            return exact.apply(number);
        } catch (NumberFormatException noNumber) {
            throw new IllegalArgumentException("expected " + expected + ", got '" + text + "'");
        } catch (ArithmeticException inexact) {
            throw new IllegalArgumentException(
                    text.matches("-?[0-9]+")
                            ? "does not fit: " + text + " is too " + (text.startsWith("-") ? "low" : "high")
                            : "expected " + expected + ", got '" + text + "'");
        }
    }
}
