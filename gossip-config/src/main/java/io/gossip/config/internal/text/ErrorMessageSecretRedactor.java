/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Redacts secrets in error messages. Messages quote the value that is wrong, and that value may be a secret, a token or a
 * private key that was given in the wrong place. Such a value is recognized by its form, so this is a heuristic: it also hides
 * hashes and public keys, and it cannot recognize a password that consists of words.
 */
public final class ErrorMessageSecretRedactor {
    private static final String HIDDEN = "[hidden: may be a secret]";

    /** The minimum length of a cluster secret. */
    private static final int MIN_LENGTH = 32;

    /** Random Base64 changes between upper case, lower case and digits about 19 times in 32 characters; names rarely reach 12. */
    private static final int MIN_CHANGES = 12;

    private static final Pattern PRIVATE_KEY =
            Pattern.compile("(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(-----END [A-Z ]*PRIVATE KEY-----|\\z)");
    private static final Pattern OPTION_VALUE =
            Pattern.compile("(?i)('--?[a-z_-]{0,20}(?:secret|token|password)s?(?:=|', '))[^']+");
    private static final Pattern HEXADECIMAL = Pattern.compile("\\p{XDigit}{" + MIN_LENGTH + ",}");
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/_~-]{" + MIN_LENGTH + ",}=*");

    /** A cluster secret, or an HTTP token that has a digit. File names usually are shorter or have an extension. */
    private static final Pattern CREDENTIAL = Pattern.compile("[\\w~+=-]{32,}|(?=.*\\d)[\\w~+=-]{16,}");

    private ErrorMessageSecretRedactor() {}

    /** {@return the message without private keys, random-looking text and the values of options such as {@code --secret}} */
    public static String of(String message) {
        String text = PRIVATE_KEY.matcher(message).replaceAll(HIDDEN);
        text = OPTION_VALUE.matcher(text).replaceAll("$1" + HIDDEN);
        text = HEXADECIMAL.matcher(text).replaceAll(HIDDEN);
        return BASE64.matcher(text)
                .replaceAll(run -> looksRandom(run.group()) ? HIDDEN : Matcher.quoteReplacement(run.group()));
    }

    /**
     * Like {@link #of}, for a message about a file that should hold credentials. If the file does not exist, its name may be the
     * credential itself. Blocks.
     */
    public static String ofFile(Path file, String message) {
        if (Files.exists(file)) {
            return message;
        }
        String name = String.valueOf(file.getFileName());
        String text = of(message);
        return CREDENTIAL.matcher(name).matches() ? text.replace(name, HIDDEN) : text;
    }

    private static boolean looksRandom(String run) {
        if (run.chars().noneMatch(Character::isUpperCase) && !run.chars().allMatch(Character::isLetterOrDigit)) {
            return false; // a path, a pod name or a UUID
        }
        if (run.endsWith("=")) {
            return true; // padded Base64
        }
        int changes = 0;
        for (int end = 1; end < run.length(); end++) {
            changes += changeAt(run, end) - (end >= MIN_LENGTH ? changeAt(run, end - MIN_LENGTH + 1) : 0);
            if (changes >= MIN_CHANGES) {
                return true;
            }
        }
        return false;
    }

    private static int changeAt(String run, int index) {
        char before = run.charAt(index - 1);
        char after = run.charAt(index);
        boolean changes = Character.isLetterOrDigit(before)
                && Character.isLetterOrDigit(after)
                && Character.getType(before) != Character.getType(after);
        return changes ? 1 : 0;
    }
}
