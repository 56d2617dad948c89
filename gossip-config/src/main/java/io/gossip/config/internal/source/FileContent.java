/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.key.ConfigKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What stands in a file of settings.
 *
 * @param settings what it sets, in its order, without what is wrong
 * @param problems what is wrong with it, a line each with file and line; empty if nothing is
 * @param lost keys that it was to set, as far as can be told, but for what is wrong
 * @param isWhole whether it could be read to its end; if not, nobody knows what else it was to set
 * @param text the text of it; empty if it sets nothing
 */
public record FileContent(
        List<Setting> settings, List<String> problems, Set<ConfigKey> lost, boolean isWhole, String text) {
    public FileContent {
        settings = List.copyOf(settings);
        problems = List.copyOf(problems);
        lost = Set.copyOf(lost);
        text = settings.isEmpty() ? "" : text;
    }

    /** {@return the same with problems of somewhere else before its own, and the keys that are lost there} */
    public FileContent beside(List<String> others, Set<ConfigKey> lostThere) {
        List<String> all = new ArrayList<>(others);
        all.addAll(problems);
        Set<ConfigKey> allLost = new HashSet<>(lost);
        allLost.addAll(lostThere);
        return new FileContent(settings, all, allLost, isWhole, text);
    }

    /** {@return that of an empty file, and of none} */
    public static FileContent empty() {
        return new FileContent(List.of(), List.of(), Set.of(), true, "");
    }
}
