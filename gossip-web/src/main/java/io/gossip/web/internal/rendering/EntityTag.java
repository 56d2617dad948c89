/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.gossip.eventbus.ClusterPicture;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entity tag (RFC 9110 §8.8.3).
 *
 * @param text as the header has it
 */
public record EntityTag(String text) {
    private static final String WEAK = "W/";
    private static final Pattern ENTRY = Pattern.compile("\"([0-9]+)\\.([1-9][0-9]*)\"");

    /**
     * The weak tag of something that shows more than one entry: made of the node's generation, the sequence of its picture and
     * the name of the representation, it is equal as long as nothing but heartbeats changed.
     */
    public static EntityTag of(ClusterPicture picture, String representation) {
        return new EntityTag(WEAK + "\"" + Long.toUnsignedString(picture.self().generation()) + "-"
                + Long.toUnsignedString(picture.sequence()) + "-" + representation + "\"");
    }

    /**
     * The strong tag of one entry, which changes with it and with nothing else. No event has an id that looks like it.
     *
     * @param generation of the member that wrote it, unsigned
     * @param version of the entry, unsigned
     */
    public static EntityTag ofEntry(long generation, long version) {
        return new EntityTag("\"" + Long.toUnsignedString(generation) + "." + Long.toUnsignedString(version) + "\"");
    }

    /** The version of the entry of a generation whose tag this is, unsigned; empty if it is that of something else. */
    Optional<Long> entryVersion(long generation) {
        Matcher entry = ENTRY.matcher(text);
        try {
            return entry.matches() && entry.group(1).equals(Long.toUnsignedString(generation))
                    ? Optional.of(Long.parseUnsignedLong(entry.group(2)))
                    : Optional.empty();
        } catch (NumberFormatException tooLarge) {
            return Optional.empty();
        }
    }

    boolean isStrong() {
        return !text.startsWith(WEAK);
    }

    /** What two tags have in common that are the same, compared weakly. */
    String opaque() {
        return isStrong() ? text : text.substring(WEAK.length());
    }
}
