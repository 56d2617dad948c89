/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.type;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import tools.jackson.core.JsonToken;

/** Decides which YAML and JSON tokens count as numbers. */
final class NumberTokenClassifier {
    /** Templates print large numbers as {@code 1e+06}, which the YAML parser reads as a string. */
    private static final Pattern EXPONENTIAL = Pattern.compile("[0-9]+[eE][+]?[0-9]{1,3}");

    private NumberTokenClassifier() {}

    static boolean isNumber(JsonToken token, String text) {
        return token.isNumeric()
                || (token == JsonToken.VALUE_STRING && EXPONENTIAL.matcher(text).matches());
    }

    static boolean isInteger(JsonToken token, String text) {
        try {
            return isNumber(token, text)
                    && new BigDecimal(text).stripTrailingZeros().scale() <= 0;
        } catch (NumberFormatException notDecimal) {
            return false;
        }
    }
}
