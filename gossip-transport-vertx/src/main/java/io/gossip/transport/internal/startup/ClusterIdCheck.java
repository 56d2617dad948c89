/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.startup;

import io.gossip.config.internal.text.ErrorMessageSecretRedactor;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Recognizes a cluster id that is evidently a mistake. Such an id is used as it is, because members compare ids byte
 * for byte: correcting it would separate an upgraded member from a running cluster that has the same mistake.
 */
public final class ClusterIdCheck {
    private record Slip(Pattern pattern, String description) {
        Slip(String regex, String description) {
            this(Pattern.compile(regex), description);
        }
    }

    /** Controls, formatting characters, all spaces but the normal one, and the result of a wrong encoding. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Z}\\x{FFFD}&&[^ ]]");

    private static final List<Slip> SLIPS = List.of(
            new Slip("\\A\\z", "is empty"),
            new Slip(INVISIBLE, "contains an invisible or damaged character"),
            new Slip("\\A[\\x{FF01}-\\x{FF5E}]+\\z", "is typed in full-width letters"),
            new Slip("\\A | \\z", "starts or ends with a space"),
            new Slip("(\\A| )(#|;|//)| !|# ", "contains a comment"),
            new Slip("\\A[\"'`\\p{Pi}\\p{Pf}\\x{201E}]|[\"'`\\p{Pi}\\p{Pf}]\\z", "includes quotes"),
            new Slip("\\A[=:,]|[,;\\\\]\\z", "starts or ends with a separator"),
            new Slip("(?i)cluster[-_]?id ?[=:]", "contains the name of the setting"),
            new Slip("\\$[{(]|\\{\\{|\\A(<.*>|\\$\\w+|%\\w+%|@.+@)\\z", "contains a placeholder that was not replaced"),
            new Slip("\\A(null|undefined|None)\\z", "stands for a missing value"));

    private ClusterIdCheck() {}

    /** {@return a warning, or empty if the id may be intended} */
    public static Optional<String> warning(String id) {
        return SLIPS.stream()
                .filter(slip -> slip.pattern().matcher(id).find())
                .findFirst()
                .map(slip -> "The cluster id '" + visible(ErrorMessageSecretRedactor.of(id)) + "' "
                        + slip.description() + ". It is used as it is, so this member joins only members with exactly"
                        + " that id. Unless they have it too, correct cluster-id (GOSSIP_CLUSTER_ID)");
    }

    private static String visible(String text) {
        return INVISIBLE
                .matcher(text)
                .replaceAll(found ->
                        String.format(Locale.ROOT, "<U+%04X>", found.group().codePointAt(0)));
    }
}
