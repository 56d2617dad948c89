/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.source.FileContent;
import io.gossip.config.internal.source.Setting;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Detects a configuration file that was truncated, for example by a generator that is still writing or by a full disk.
 * Such a file often still parses, so the guard compares it with the file in use and looks for a missing end. A last
 * line {@code # end}, or the closing brace of JSON, proves that a file is complete. A change that only removes items
 * from allow lists is always accepted.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class TruncationGuard {
    private static final String END_MARKER = "# end";
    private static final Set<String> ALLOW_LISTS = Set.of("trusted-signer", "allowed-host", "cors-origin");

    private final Set<Map<ConfigKey, List<String>>> accepted = new HashSet<>(); // guarded by this
    private FileContent running = FileContent.empty(); // guarded by this

    /** Records the file that the member runs with from now on. */
    public synchronized void accept(FileContent content) {
        running = content;
        accepted.add(byKey(content, Setting::values));
    }

    /**
     * Returns why a new file looks truncated. The result is empty if it does not, or if the member has run with the
     * same settings before.
     */
    public synchronized Optional<String> truncationError(FileContent wanted) {
        if (accepted.contains(byKey(wanted, Setting::values))) {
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

    private Optional<String> missing(FileContent wanted) {
        List<ConfigKey> before = keys(running);
        List<ConfigKey> now = keys(wanted);
        ConfigKey last = now.get(now.size() - 1);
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
    private boolean onlyRevokes(FileContent wanted) {
        Map<ConfigKey, List<String>> before = byKey(running, Setting::items);
        Map<ConfigKey, List<String>> now = byKey(wanted, Setting::items);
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

    private static List<ConfigKey> keys(FileContent content) {
        return content.settings().stream().map(Setting::key).toList();
    }

    private static Map<ConfigKey, List<String>> byKey(FileContent content, Function<Setting, List<String>> values) {
        return content.settings().stream().collect(Collectors.toMap(Setting::key, values));
    }
}
