/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import io.gossip.config.internal.source.CredentialVariable;
import io.gossip.transport.internal.security.CredentialEntries;
import io.gossip.transport.internal.security.CredentialFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Where a validation finds the credentials, which the settings do not hold. It is no record, so that it never prints them. */
public final class CredentialSources {
    private final Map<String, String> variables;
    private final Function<Path, CredentialFile> tokenFiles;

    private CredentialSources(Map<String, String> variables, Function<Path, CredentialFile> tokenFiles) {
        this.variables = variables;
        this.tokenFiles = tokenFiles;
    }

    /** {@return the sources of a process with these variables, which read the files as they are} */
    static CredentialSources of(Map<String, String> variables) {
        return new CredentialSources(variables, file -> CredentialFile.read(file, CredentialFile.Kind.TOKENS));
    }

    /** {@return these sources with another content of the token files} A running member passes the latest one that was complete. */
    public CredentialSources withTokenFiles(Function<Path, CredentialFile> content) {
        return new CredentialSources(variables, content);
    }

    /** {@return the entries of a variable, or null if it is not set} */
    @Nullable
    CredentialEntries variable(CredentialVariable name) {
        return CredentialEntries.of(name, variables);
    }

    CredentialFile tokenFile(String name) {
        return tokenFiles.apply(Path.of(name));
    }
}
