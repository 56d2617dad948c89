/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.source.FileContent;
import io.gossip.config.internal.source.Setting;
import io.gossip.config.internal.source.ValueSplitter;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells a file of settings that was cut while it was written, by a generator still at work or a full disk, from one that
 * is meant: what is missing is its end. The last line {@code # end} says that nothing is, and so does the brace that
 * closes JSON. A change that only removes items from allow lists is always accepted.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class CutGuard {
    private static final String END = "# end";
    private static final Set<String> ALLOW_LISTS = Set.of("trusted-signer", "allowed-host", "cors-origin");

    private final Set<Map<ConfigKey, List<String>>> whole = new HashSet<>(); // guarded by this
    private FileContent running = FileContent.empty(); // guarded by this

    /** Takes note of what a member runs with from now on. */
    public synchronized void takenOver(FileContent content) {
        running = content;
        whole.add(values(content));
    }

    /**
     * {@return why a file looks cut; empty if it does not, or said the same before}
     *
     * @param wanted what the member is to run with
     */
    public synchronized Optional<String> suspicion(FileContent wanted) {
        if (whole.contains(values(wanted))) {
            return Optional.empty();
        }
        if (wanted.settings().isEmpty()) {
            return Optional.of(
                    "it is empty or sets nothing, was it cut while it was written? If not, start the member anew");
        }
        return saysItsEnd(wanted.text()) || onlyRevokes(wanted)
                ? Optional.empty()
                : missing(wanted)
                        .map(missing -> missing + ", was it cut while it was written? If not, let its last line be"
                                + " '" + END + "'");
    }

    private Optional<String> missing(FileContent wanted) {
        List<ConfigKey> before = keys(running);
        List<ConfigKey> now = keys(wanted);
        ConfigKey last = now.get(now.size() - 1);
        List<ConfigKey> followed = before.subList(before.indexOf(last) + 1, before.size());
        if (before.contains(last) && !followed.isEmpty() && followed.stream().noneMatch(now::contains)) {
            return Optional.of(
                    "it ends with " + last.name() + ", where " + followed.get(0).name() + " followed");
        }
        return running.text().startsWith(wanted.text())
                ? Optional.of("it is only the beginning of what it was")
                : Optional.empty();
    }

    /** Ignoring a revocation does more harm than applying a truncated list, which the complete file corrects. */
    private boolean onlyRevokes(FileContent wanted) {
        Map<ConfigKey, List<String>> before = values(running);
        Map<ConfigKey, List<String>> now = values(wanted);
        return before.keySet().containsAll(now.keySet())
                && before.keySet().stream().allMatch(key -> {
                    List<String> had = ValueSplitter.given(key, before.getOrDefault(key, List.of()));
                    List<String> has = ValueSplitter.given(key, now.getOrDefault(key, List.of()));
                    return ALLOW_LISTS.contains(key.name()) ? had.containsAll(has) : had.equals(has);
                });
    }

    private static boolean saysItsEnd(String text) {
        return text.stripLeading().startsWith("{") || text.stripTrailing().endsWith("\n" + END);
    }

    private static List<ConfigKey> keys(FileContent content) {
        return content.settings().stream().map(Setting::key).toList();
    }

    private static Map<ConfigKey, List<String>> values(FileContent content) {
        return content.settings().stream().collect(Collectors.toMap(Setting::key, Setting::values));
    }
}
