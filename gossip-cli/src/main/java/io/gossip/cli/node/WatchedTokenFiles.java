/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.transport.internal.security.CredentialFile;
import io.gossip.transport.internal.security.WatchedFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The token files of the program. They are applied together with the configuration that names them, and a reload for any other reason
 * must not find one half written.
 *
 * <p><b>Threads:</b> thread-safe; all methods block.
 */
final class WatchedTokenFiles {
    private final LongSupplier nanoTime;
    private final Map<Path, WatchedFile> files = new HashMap<>();

    WatchedTokenFiles(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** {@return the latest content of a file that was complete} The file is watched from now on. */
    synchronized CredentialFile complete(Path file) {
        return files.computeIfAbsent(file, absent -> new WatchedFile(file, CredentialFile.Kind.TOKENS, nanoTime))
                .content();
    }

    /** Takes all files as they are, because the operator has asked for a reload. Returns whether one has a new content. */
    synchronized boolean readNow() {
        return changeBy(WatchedFile::readNow);
    }

    /** Polls the files, and returns whether one has a new complete content. */
    synchronized boolean poll() {
        return changeBy(WatchedFile::poll);
    }

    private boolean changeBy(Consumer<WatchedFile> read) {
        boolean hasChanged = false;
        for (WatchedFile file : files.values()) {
            CredentialFile before = file.content();
            read.accept(file);
            hasChanged |= !file.content().equals(before);
        }
        return hasChanged;
    }

    /** Stops watching all other files. */
    synchronized void retain(List<Path> named) {
        files.keySet().retainAll(named);
    }

    /** {@return the problems with the permissions of the files} */
    synchronized List<String> warnings() {
        return files.values().stream()
                .flatMap(file -> file.content().warning().stream())
                .sorted()
                .toList();
    }
}
