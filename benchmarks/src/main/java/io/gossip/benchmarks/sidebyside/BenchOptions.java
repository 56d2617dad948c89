/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import io.gossip.core.wire.ProtocolVersion;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The options of one run, as pairs of {@code --name value}. */
final class BenchOptions {
    private final Map<String, String> values;

    private BenchOptions(Map<String, String> values) {
        this.values = values;
    }

    /**
     * Parses the arguments.
     *
     * @param known the valid option names
     * @throws IllegalArgumentException if an option is unknown or has no value
     */
    static BenchOptions parse(List<String> args, Set<String> known) {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < args.size(); i += 2) {
            if (!args.get(i).startsWith("--") || i + 1 == args.size()) {
                throw new IllegalArgumentException("expected --name value, got: " + args.get(i));
            }
            String name = args.get(i).substring(2);
            if (!known.contains(name)) {
                throw new IllegalArgumentException("this command has no option --" + name);
            }
            values.put(name, args.get(i + 1));
        }
        return new BenchOptions(values);
    }

    int number(String name, int otherwise) {
        String value = values.get(name);
        if (value == null) {
            return otherwise;
        }
        try {
            return Integer.parseUnsignedInt(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("--" + name + " must be a non-negative integer, but is " + value, e);
        }
    }

    /** Returns a number that must be at least 1. */
    int count(String name, int otherwise) {
        int count = number(name, otherwise);
        if (count < 1) {
            throw new IllegalArgumentException("--" + name + " must be at least 1, but is " + values.get(name));
        }
        return count;
    }

    Optional<String> text(String name) {
        return Optional.ofNullable(values.get(name));
    }

    ProtocolVersion version() {
        int code = number("version", 0);
        return Arrays.stream(ProtocolVersion.values())
                .filter(version -> version.code() == code)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("--version must be 0, 1 or 2, but is " + code));
    }
}
