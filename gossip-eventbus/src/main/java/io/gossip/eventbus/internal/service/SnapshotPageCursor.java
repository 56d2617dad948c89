/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.service;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The start of a page in a pinned snapshot. Its text form is the {@code next} of a reply and the {@code page} of a
 * request.
 *
 * @param readerId the id under which the snapshot is pinned
 * @param member the index of the member; 0 if only one member is read
 * @param entry the index of the entry within the member; 0 if no entries are read
 */
record SnapshotPageCursor(long readerId, int member, int entry) {
    private static final Pattern TEXT = Pattern.compile("(\\d{1,18})\\.(\\d{1,9})\\.(\\d{1,9})");

    static SnapshotPageCursor parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw ReplyExceptionFactory.badRequest(
                    "\"page\" must be the \"next\" value of the previous page, was '" + text + "'");
        }
        return new SnapshotPageCursor(
                Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3)));
    }

    @Override
    public String toString() {
        return readerId + "." + member + "." + entry;
    }
}
