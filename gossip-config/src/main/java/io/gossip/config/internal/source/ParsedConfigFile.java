/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.key.ConfigKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The result of parsing a configuration file.
 *
 * @param settings the keys that the file sets, in its order, without those that could not be parsed
 * @param errors the errors, each a single line with the file name and line number
 * @param warnings the parts that were ignored, in the same form
 * @param invalidKeys the keys that the file apparently meant to set, but misspelled or gave a malformed value
 * @param isComplete whether the file was parsed to its end; if not, it may have been meant to set any other key
 * @param text the text of the file, or empty if it sets nothing
 */
public record ParsedConfigFile(
        List<RawSetting> settings,
        List<String> errors,
        List<String> warnings,
        Set<ConfigKey> invalidKeys,
        boolean isComplete,
        String text) {

    /** Copies the collections. */
    public ParsedConfigFile {
        settings = List.copyOf(settings);
        errors = List.copyOf(errors);
        warnings = List.copyOf(warnings);
        invalidKeys = Set.copyOf(invalidKeys);
        text = settings.isEmpty() ? "" : text;
    }

    /** {@return the content of an empty file, which also stands for no file} */
    public static ParsedConfigFile empty() {
        return new ParsedConfigFile(List.of(), List.of(), List.of(), Set.of(), true, "");
    }

    /** {@return the content of a file that could not be parsed at all} */
    public static ParsedConfigFile failed(List<String> errors) {
        return new ParsedConfigFile(List.of(), errors, List.of(), Set.of(), false, "");
    }

    /** {@return a copy that also has the errors and invalid keys of another source, whose errors come first} */
    public ParsedConfigFile withErrors(List<String> otherErrors, Set<ConfigKey> otherInvalidKeys) {
        List<String> allErrors = new ArrayList<>(otherErrors);
        allErrors.addAll(errors);
        Set<ConfigKey> allInvalidKeys = new HashSet<>(invalidKeys);
        allInvalidKeys.addAll(otherInvalidKeys);
        return new ParsedConfigFile(settings, allErrors, warnings, allInvalidKeys, isComplete, text);
    }
}
