/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.diagnosis;

import io.gossip.common.internal.status.Explanation;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Something that an operator should know about. The texts are clauses without a final full stop.
 *
 * @param kind the name of the rule or of the health problem
 * @param text the observation
 * @param advice the remedy, with each command in single quotes
 * @param consequences other observations that this one explains, and that need no remedy of their own
 */
public record Finding(String kind, Level level, String text, String advice, List<String> consequences) {
    /** The maximum number of members, or of similar findings, that are listed. */
    static final int MAX_LISTED = 3;

    private static final Pattern CAPITALIZED = Pattern.compile("(?!Raft )[A-Z][a-z]*[ ,]");

    /** The severity of a finding. */
    public enum Level {
        /** Informational: the member is healthy. */
        NOTE,
        /** Something will break later, or affects only some members. */
        WARNING,
        /** Something is broken now. */
        PROBLEM;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Finding {
        consequences = List.copyOf(consequences);
    }

    public Finding(String kind, Level level, String text, String advice) {
        this(kind, level, text, advice, List.of());
    }

    /** Converts a message in the format of {@link Explanation}. */
    static Finding ofMessage(String kind, Level level, String message) {
        Explanation parts = Explanation.parse(message);
        return new Finding(
                kind,
                level,
                clause(parts.observation()),
                parts.advice().isEmpty() ? "see " + kind + " in docs/reference/problems.md" : clause(parts.advice()));
    }

    private static String clause(String sentence) {
        return CAPITALIZED.matcher(sentence).lookingAt()
                ? Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1)
                : sentence;
    }

    /** Lists the first names for the text of a finding, and counts the rest. */
    public static String abbreviate(List<String> names) {
        int shown = Math.min(MAX_LISTED, names.size());
        return Explanation.names(names.subList(0, shown))
                + (names.size() > shown ? " and " + (names.size() - shown) + " more" : "");
    }

    /** Keeps the first findings of each kind and counts the rest, so that a large cluster gives a short list. */
    public static List<Finding> fold(List<Finding> findings) {
        Map<String, List<Finding>> byKind = findings.stream()
                .collect(Collectors.groupingBy(Finding::kind, LinkedHashMap::new, Collectors.toList()));
        List<Finding> folded = new ArrayList<>();
        byKind.forEach((kind, similar) -> {
            if (similar.size() <= MAX_LISTED + 1) {
                folded.addAll(similar);
            } else {
                folded.addAll(similar.subList(0, MAX_LISTED));
                folded.add(new Finding(
                        kind,
                        Collections.max(similar.stream().map(Finding::level).toList()),
                        (similar.size() - MAX_LISTED) + " more findings are like the previous one",
                        "follow the same advice"));
            }
        });
        return folded;
    }

    public Finding withAdvice(String other) {
        return new Finding(kind, level, text, other, consequences);
    }

    public JsonObject toJson() {
        return JsonObject.of("kind", kind, "level", level.label(), "text", text, "advice", advice)
                .put("consequences", new JsonArray(consequences));
    }
}
