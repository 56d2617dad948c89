/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.type;

import io.gossip.config.internal.text.NumberText;
import io.gossip.transport.option.Form;
import io.gossip.transport.option.OptionException;
import java.math.BigDecimal;
import java.math.BigInteger;

/** Whole numbers of 64 bits without a sign, in Java those of a long. */
public record UnsignedLongType() implements Form<Long> {
    @Override
    public Long read(String name, Object json) {
        if (json instanceof Number given && Double.isFinite(given.doubleValue())) {
            BigDecimal number = new BigDecimal(json.toString());
            if (number.signum() >= 0
                    && number.stripTrailingZeros().scale() <= 0
                    && number.toBigInteger().bitLength() <= Long.SIZE) {
                return number.longValue();
            }
        }
        throw new OptionException(name, Form.mustBe("an unsigned number of 64 bits", json));
    }

    @Override
    public Object typed(String text) {
        return NumberText.parse(text, NumberText.WHOLE, BigDecimal::toBigIntegerExact);
    }

    @Override
    public Object write(Long value) {
        return number(value);
    }

    /** The number that JSON shows without a sign. */
    public static Number number(long value) {
        return value >= 0 ? value : new BigInteger(Long.toUnsignedString(value));
    }
}
