/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.key.RemovedKey;
import io.gossip.config.internal.text.ErrorMessageSecretRedactor;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import java.util.Optional;

/**
 * A variable or a system property that has the prefix of the settings, but is none of them.
 *
 * @param kind "environment variable" or "system property"
 * @param suggestion the name that it most likely stands for
 * @param foreignReason says who has the setting instead
 */
public record UnknownSetting(
        String kind, String name, String value, Optional<String> suggestion, Optional<String> foreignReason) {
    /** {@return whether members once had this setting} */
    public boolean isRemoved() {
        return RemovedKey.named(name).isPresent();
    }

    /** {@return the error for a member that takes its settings from the process; empty if it may ignore this one} */
    public Optional<String> error() {
        return RemovedKey.named(name)
                .filter(removed -> removed.changesPort() && !value.isBlank())
                .map(removed -> name + ": " + removed.explanation());
    }

    /**
     * Returns a warning, which never contains the value.
     *
     * @param remedy the end of the warning if nothing is known about the name
     */
    public String warning(String remedy) {
        // A mistyped separator makes the value part of the name, as in -Dgossip.token:VALUE or -Dgossip.secret.VALUE.
        String subject = kind + " "
                + ErrorTextSanitizer.oneLine(ErrorMessageSecretRedactor.of(name.split("[^A-Za-z0-9._-]", 2)[0]));
        return RemovedKey.named(name)
                .map(RemovedKey::explanation)
                .or(() -> foreignReason)
                .map(reason -> "Ignoring " + subject + ", because " + reason)
                .orElse("Ignoring unknown " + subject
                        + suggestion
                                .map(meant -> ", did you mean " + meant + "?")
                                .orElse(remedy));
    }
}
