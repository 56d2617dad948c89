/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * The names of a table in sorted order, so that the work for a page does not grow with the table. It is derived from the
 * table, and is not part of a snapshot.
 *
 * <p>A name can have 500,000 characters, which fit neither a page nor a URL. So names are sorted and listed by their
 * <i>label</i>, which for a long name is its beginning and a hash. Not thread-safe.
 */
final class NameIndex {
    static final int MAX_NAME_LENGTH = 200;
    private static final int HASH_BYTES = 8;
    static final int MAX_LABEL_LENGTH = MAX_NAME_LENGTH + 1 + 2 * HASH_BYTES;

    /** A page shares its connection with heartbeats and keep-alives. */
    private static final int MAX_PAGE_CHARACTERS = 64 * 1024;

    private final TreeMap<String, String> namesByLabel = new TreeMap<>();

    void add(String name) {
        namesByLabel.put(label(name), name);
    }

    void remove(String name) {
        namesByLabel.remove(label(name));
    }

    /**
     * Adds a page to {@code rows}.
     *
     * @param row creates a row from a label and a name
     * @return whether more names follow
     */
    boolean page(ListingQuery query, BiFunction<String, String, Listing.Row> row, List<Listing.Row> rows) {
        String after = query.after();
        Map<String, String> rest = after == null || after.compareTo(query.prefix()) < 0
                ? namesByLabel.tailMap(query.prefix(), true)
                : namesByLabel.tailMap(after, false);
        int characters = 0;
        for (Map.Entry<String, String> name : rest.entrySet()) {
            if (!name.getKey().startsWith(query.prefix())) {
                return false;
            }
            if (rows.size() == query.limit() || characters >= MAX_PAGE_CHARACTERS) {
                return true;
            }
            Listing.Row next = row.apply(name.getKey(), name.getValue());
            rows.add(next);
            characters += next.name().length() + next.holder().length();
        }
        return false;
    }

    private static String label(String name) {
        if (name.length() <= MAX_NAME_LENGTH) {
            return name;
        }
        int end = Character.isLowSurrogate(name.charAt(MAX_NAME_LENGTH)) ? MAX_NAME_LENGTH - 1 : MAX_NAME_LENGTH;
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(name.getBytes(StandardCharsets.UTF_8));
            return name.substring(0, end) + "…" + HexFormat.of().formatHex(hash, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("Every JVM has SHA-256", e);
        }
    }
}
