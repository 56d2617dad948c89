/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import io.gossip.transport.internal.security.CredentialFile;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * Where a validation finds the credentials that the settings do not hold.
 *
 * @param tokenFiles gives the content of a token file. A running member passes the latest one that was complete
 */
public record CredentialSources(Function<Path, CredentialFile> tokenFiles) {
    /** {@return the sources that read the files as they are} */
    public static CredentialSources ofFiles() {
        return new CredentialSources(file -> CredentialFile.read(file, CredentialFile.Kind.TOKENS));
    }
}
