/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.NodeState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The comma-separated words in {@link ReservedKeys#CAN}, to which each module adds its own. */
public final class Capabilities {
    public static final Member.Key<Capabilities> KEY = new Member.Key<>(ReservedKeys.CAN, Capabilities::new);

    private final String words;

    private Capabilities(@Nullable String value) {
        this.words = value == null ? "" : value;
    }

    /** {@return the value with which a node starts, given the words that depend on the configuration of its engine} */
    public static String ofNode(String configured) {
        return with(Optional.of(configured), Member.RESUME, Member.ARCHIVE, Member.AGES, Member.ITEMS, Member.DEFLATE)
                .orElseThrow();
    }

    /** {@return whether the state of a member has a word} */
    public static boolean has(NodeState node, String word) {
        return new Capabilities(node.value(ReservedKeys.CAN).orElse(null)).contains(word);
    }

    /** {@return whether a word, which must not be empty, is listed} It splits nothing, because a round may ask this of every member. */
    public boolean contains(String word) {
        for (int at = words.indexOf(word); at >= 0; at = words.indexOf(word, at + 1)) {
            int end = at + word.length();
            if ((at == 0 || words.charAt(at - 1) == ',') && (end == words.length() || words.charAt(end) == ',')) {
                return true;
            }
        }
        return false;
    }

    /** {@return a value of the key with more words at its end} */
    public static Optional<String> with(Optional<String> value, String... words) {
        String others = value.orElse("");
        return Optional.of((others.isEmpty() ? "" : others + ",") + String.join(",", words));
    }
}
