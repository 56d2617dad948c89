/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.type;

import io.gossip.config.internal.text.NumberText;
import io.gossip.transport.option.Form;
import io.gossip.transport.option.OptionException;
import java.math.BigDecimal;

/**
 * Numbers above one, up to another.
 *
 * @param above less than every value
 * @param most the greatest value
 */
public record DecimalType(double above, double most) implements Form<Double> {
    @Override
    public Double read(String name, Object json) {
        OptionException.unless(json instanceof Number, name, Form.mustBe("a number", json));
        return checked(name, ((Number) json).doubleValue());
    }

    @Override
    public Object typed(String text) {
        return NumberText.parse(text, NumberText.ANY, BigDecimal::doubleValue);
    }

    @Override
    public Double checked(String name, Double value) {
        OptionException.unless(
                value > above && value <= most,
                name,
                Form.mustBe("above " + plain(above) + " and at most " + plain(most), value));
        return value;
    }

    private static String plain(double bound) {
        return BigDecimal.valueOf(bound).stripTrailingZeros().toPlainString();
    }
}
