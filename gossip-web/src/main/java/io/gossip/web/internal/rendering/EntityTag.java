/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.internal.picture.PictureInternals;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entity tag (RFC 9110 §8.8.3).
 *
 * @param text the header value, including its quotes
 */
public record EntityTag(String text) {
    private static final String WEAK = "W/";
    private static final Pattern ENTRY = Pattern.compile("\"([0-9]+)\\.([1-9][0-9]*)\"");

    /**
     * Returns the weak tag of a representation that covers more than one entry. It consists of the epoch,
     * the snapshot's sequence number and the name of the representation, so heartbeats do not change it.
     */
    public static EntityTag of(ClusterPicture picture, String representation) {
        return new EntityTag(WEAK + "\"" + Long.toUnsignedString(PictureInternals.epoch(picture)) + "-"
                + Long.toUnsignedString(picture.sequence()) + "-" + representation + "\"");
    }

    /**
     * Returns the strong tag of one entry, which changes only when the entry does. Its format differs from that of
     * event ids.
     *
     * @param generation the unsigned generation of the entry's owner
     * @param version the unsigned version of the entry
     */
    public static EntityTag ofEntry(long generation, long version) {
        return new EntityTag("\"" + Long.toUnsignedString(generation) + "." + Long.toUnsignedString(version) + "\"");
    }

    /** Returns the unsigned version in this tag, or empty if it is not an entry tag of the given generation. */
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

    /** Returns the tag without its weakness prefix, for weak comparison. */
    String opaque() {
        return text.substring(opaqueStart());
    }

    /** Compares the {@link #opaque} parts without copying them. */
    boolean equalsWeakly(EntityTag other) {
        int length = text.length() - opaqueStart();
        return length == other.text.length() - other.opaqueStart()
                && text.regionMatches(opaqueStart(), other.text, other.opaqueStart(), length);
    }

    private int opaqueStart() {
        return isStrong() ? 0 : WEAK.length();
    }
}
