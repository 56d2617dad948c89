/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.option;

import io.gossip.config.internal.text.Redaction;
import java.util.function.Function;
import java.util.function.LongFunction;

/** An option cannot have this value. */
public final class OptionException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final transient Function<LongFunction<String>, String> complaint;

    /**
     * Refuses a value.
     *
     * @param option the option, as its user knows it
     * @param complaint what is wrong, to be read behind the name: {@code must be …, was …}
     */
    public OptionException(String option, String complaint) {
        this(option, numbers -> complaint);
    }

    /**
     * Refuses a value for the numbers in it.
     *
     * @param option the option, as its user knows it
     * @param complaint the same, given a way to write numbers: somebody who typed {@code 2h} is not told of milliseconds
     */
    public OptionException(String option, Function<LongFunction<String>, String> complaint) {
        super(Redaction.of(option + " " + complaint.apply(Long::toString)));
        this.complaint = complaint;
    }

    /**
     * Refuses a value unless something holds.
     *
     * @param holds whether the value will do
     * @param option the option, as its user knows it
     * @param complaint what is wrong otherwise
     * @throws OptionException if it does not hold
     */
    public static void unless(boolean holds, String option, String complaint) {
        if (!holds) {
            throw new OptionException(option, complaint);
        }
    }

    /**
     * What is wrong, for those who know the option by another name.
     *
     * @param numbers how to write numbers
     * @return the complaint without the name
     */
    public String complaint(LongFunction<String> numbers) {
        return complaint.apply(numbers);
    }
}
