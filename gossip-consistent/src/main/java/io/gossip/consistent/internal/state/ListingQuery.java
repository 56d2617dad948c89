/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import org.jspecify.annotations.Nullable;

/**
 * A request for the names in the state that begin with {@code prefix} and follow {@code after}. The constructor throws
 * {@link IllegalArgumentException} if it is out of range, which bounds the work for a request from the network.
 */
public record ListingQuery(
        Kind kind, String prefix, @Nullable String after, int limit) {
    public static final ListingQuery SUMMARY = new ListingQuery(Kind.NOTHING, "", null, 1);

    private static final int MAX_LIMIT = 1_000;

    /** The kind of item to list. A new constant needs a new capability. */
    public enum Kind implements WireCode {
        NOTHING(0),
        LOCKS(1),
        MAPS(2),
        COUNTERS(3);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    public ListingQuery {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new IllegalArgumentException("'limit' must be between 1 and " + MAX_LIMIT);
        }
        if (prefix.length() > NameIndex.MAX_NAME_LENGTH) {
            throw new IllegalArgumentException("'prefix' may have at most " + NameIndex.MAX_NAME_LENGTH
                    + " characters, but has " + prefix.length() + ". Shorten it");
        }
        if (after != null && after.length() > NameIndex.MAX_LABEL_LENGTH) {
            throw new IllegalArgumentException(
                    "'after' is longer than any listed name. Pass 'next' of the previous page");
        }
    }

    /** Omits the names, which must not reach a log. */
    @Override
    public String toString() {
        return "ListingQuery " + kind;
    }
}
