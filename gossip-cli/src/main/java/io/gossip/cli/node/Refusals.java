/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.config.internal.text.DurationText;
import io.gossip.transport.option.OptionException;
import java.util.ArrayList;
import java.util.List;

/**
 * Tries values one by one and keeps what is refused, so that all of it can be told at once, in the words of the option.
 *
 * <p><b>Threads:</b> confined.
 */
final class Refusals {
    private static final String INTERVAL_IN_MILLIS = "--interval-ms";

    private final List<RefusedOption> refused = new ArrayList<>();

    /** Runs a setter; what it refuses is blamed on the option. */
    void check(String option, Runnable setter) {
        try {
            setter.run();
        } catch (RefusedOption itself) {
            refused.add(itself);
        } catch (OptionException wrong) {
            String complaint =
                    wrong.complaint(option.equals(INTERVAL_IN_MILLIS) ? Long::toString : DurationText::ofMillis);
            refused.add(new RefusedOption(option, complaint, wrong));
        } catch (ArithmeticException tooLong) {
            refused.add(new RefusedOption(option, "is far too long", tooLong));
        } catch (IllegalArgumentException e) {
            refused.add(new RefusedOption(option, String.valueOf(e.getMessage()), e));
        }
    }

    /** Refuses a value. */
    void refuse(String option, String why) {
        refused.add(new RefusedOption(option, why));
    }

    /** {@return whether nothing about an option was refused so far} */
    boolean allows(String option) {
        return refused.stream().noneMatch(one -> one.option().equals(option));
    }

    /** {@return what was refused, in the order in which it was tried} */
    List<RefusedOption> all() {
        return List.copyOf(refused);
    }

    /** {@return what a library says about addresses and sizes, told in the words of the options that set them} */
    static String inWordsOfOptions(String message) {
        return message.replaceAll("\\blistenAddress\\b", "--gossip-addr")
                .replaceAll("\\badvertiseAddress\\b", "--advertise-addr")
                .replaceAll("\\bmaxDatagramBytes\\b", "--max-datagram")
                .replace("set another host or port", "set another --listen-addr");
    }
}
