/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.file;

import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/**
 * Detects that the content of small files has changed and settled. It polls, so that edits in place, renames and swapped symbolic
 * links (as in a mounted ConfigMap) look the same; file system notifications miss a link that changed some directories above.
 * It compares content, because tools such as {@code cp -p} and {@code rsync} can keep a file's time, size and inode.
 *
 * <p><b>Threads:</b> thread-safe; reads files.
 */
public final class FileContentChangeDetector {
    /** Differs from every content. */
    private static final String UNKNOWN = "unknown";

    private Map<Path, String> reported;
    private Map<Path, String> before;

    /**
     * Starts watching files.
     *
     * @param files the files, which need not exist
     */
    public FileContentChangeDetector(Collection<Path> files) {
        reported = contents(files);
        before = Map.copyOf(reported);
    }

    /**
     * Polls the files.
     *
     * @param files the files to watch from now on; one that was not watched before has not changed
     * @return whether a file differs from the last reported content and is the same as at the previous poll, so that a writer has
     *     time to finish
     */
    public synchronized boolean hasChanged(Collection<Path> files) {
        Map<Path, String> now = contents(files);
        now.forEach(reported::putIfAbsent);
        reported.keySet().retainAll(now.keySet());
        boolean changed = !now.equals(reported) && now.equals(before);
        before = now;
        if (changed) {
            reported = new TreeMap<>(now);
        }
        return changed;
    }

    /**
     * Records that the caller has just read these files. For a file that is new or differs from the last reported content, the detector
     * cannot know what the caller saw, so it reports the next settled content as a change.
     */
    public synchronized void wereRead(Collection<Path> files) {
        contents(files).forEach((file, content) -> {
            if (!content.equals(reported.get(file))) {
                reported.put(file, UNKNOWN);
            }
        });
    }

    /** Reports the current content again, because it could not be applied. The cause may be a file mode or another file. */
    public synchronized void retry() {
        reported.replaceAll((file, content) -> UNKNOWN);
    }

    private static Map<Path, String> contents(Collection<Path> files) {
        Map<Path, String> contents = new TreeMap<>();
        files.forEach(file -> contents.put(file, hash(file)));
        return contents;
    }

    private static String hash(Path file) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(SmallFileReader.bytes(file)));
        } catch (IOException unreadable) {
            return "unreadable";
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(
                    "this Java runtime lacks SHA-256; use a full JDK, and check its security providers", e);
        }
    }
}
