/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.source.ParsedConfigFile;
import io.gossip.config.internal.source.RawSetting;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Detects a configuration file that was truncated, for example by a generator that is still writing or by a full disk.
 * Such a file often still parses, so the detector compares it with the file in use and looks for a missing end. A last
 * line {@code # end}, or the closing brace of JSON, proves that a file is complete. A change that only removes items
 * from allow lists is always accepted.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class TruncatedConfigFileDetector {
    private static final String END_MARKER = "# end";
    private static final Set<String> ALLOW_LISTS = Set.of("trusted-signer", "allowed-host", "cors-origin");

    private final Set<Map<ConfigKey, List<String>>> accepted = new HashSet<>(); // guarded by this
    private ParsedConfigFile running = ParsedConfigFile.empty(); // guarded by this

    /** Records the file that the member runs with from now on. */
    public synchronized void accept(ParsedConfigFile content) {
        running = content;
        accepted.add(byKey(content, RawSetting::values));
    }

    /**
     * Returns why a new file looks truncated. The result is empty if it does not, or if the member has run with the
     * same settings before.
     */
    public synchronized Optional<String> truncationError(ParsedConfigFile wanted) {
        if (accepted.contains(byKey(wanted, RawSetting::values))) {
            return Optional.empty();
        }
        if (wanted.settings().isEmpty()) {
            return Optional.of(
                    "the file is empty or sets nothing, so it looks truncated. If this is intended, restart the member");
        }
        return hasEndMarker(wanted.text()) || onlyRevokes(wanted)
                ? Optional.empty()
                : missing(wanted)
                        .map(missing -> missing + ", so it looks truncated. If it is complete, add the last line '"
                                + END_MARKER + "'");
    }

    private Optional<String> missing(ParsedConfigFile wanted) {
        List<ConfigKey> before = keys(running);
        List<ConfigKey> now = keys(wanted);
        ConfigKey last = now.getLast();
        List<ConfigKey> followed = before.subList(before.indexOf(last) + 1, before.size());
        if (before.contains(last) && !followed.isEmpty() && followed.stream().noneMatch(now::contains)) {
            return Optional.of("the file ends with " + last.name() + ", which "
                    + followed.get(0).name() + " used to follow");
        }
        return running.text().startsWith(wanted.text())
                ? Optional.of("the file is a prefix of its previous content")
                : Optional.empty();
    }

    /** Ignoring a revocation does more harm than applying a truncated list, which the complete file corrects. */
    private boolean onlyRevokes(ParsedConfigFile wanted) {
        Map<ConfigKey, List<String>> before = byKey(running, RawSetting::items);
        Map<ConfigKey, List<String>> now = byKey(wanted, RawSetting::items);
        return before.keySet().containsAll(now.keySet())
                && before.keySet().stream().allMatch(key -> {
                    List<String> had = before.getOrDefault(key, List.of());
                    List<String> has = now.getOrDefault(key, List.of());
                    return ALLOW_LISTS.contains(key.name()) ? had.containsAll(has) : had.equals(has);
                });
    }

    private static boolean hasEndMarker(String text) {
        return text.stripLeading().startsWith("{") || text.stripTrailing().endsWith("\n" + END_MARKER);
    }

    private static List<ConfigKey> keys(ParsedConfigFile content) {
        return content.settings().stream().map(RawSetting::key).toList();
    }

    private static Map<ConfigKey, List<String>> byKey(
            ParsedConfigFile content, Function<RawSetting, List<String>> values) {
        return content.settings().stream().collect(Collectors.toMap(RawSetting::key, values));
    }
}
