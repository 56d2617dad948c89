/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import java.io.IOException;
import java.nio.file.Path;

/** A file no longer has the bytes that were flushed to it. */
final class DamagedFileException extends IOException {
    private static final long serialVersionUID = 1;

    DamagedFileException(Path file, String finding) {
        super(file + " is damaged: " + finding);
    }
}
