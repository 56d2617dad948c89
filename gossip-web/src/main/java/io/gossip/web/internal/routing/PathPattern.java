/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A path with variables, such as {@code /api/v1/members/{nodeId}/keys/{key}}. The raw path is split before it is
 * decoded, so a segment can hold any text, including {@code .}, {@code ..} and escaped slashes. Repeated and trailing
 * slashes are ignored, except in a final variable such as {@code {key*}}, which captures the rest of the path with its
 * slashes.
 */
public final class PathPattern {
    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)(\\*?)}");

    private final String text;
    private final List<String> variables = new ArrayList<>();
    private final Pattern regex;

    PathPattern(String text) {
        this.text = text.replace("*}", "}");
        StringBuilder expression = new StringBuilder();
        for (String segment : text.substring(1).split("/", -1)) {
            Matcher variable = VARIABLE.matcher(segment);
            if (variable.matches()) {
                variables.add(variable.group(1));
                expression.append(variable.group(2).isEmpty() ? "/++([^/]++)" : "/(.++)");
            } else {
                expression.append("/++").append(Pattern.quote(segment));
            }
        }
        regex = Pattern.compile(expression + "/*+", Pattern.DOTALL);
    }

    /** Returns whether the pattern has no variables, so that it can be looked up in a map. */
    boolean isFixed() {
        return variables.isEmpty();
    }

    /** Returns the pattern as it appears in the OpenAPI document. */
    public String text() {
        return text;
    }

    /**
     * Matches a path.
     *
     * @param rawPath the percent-encoded path, which starts with a slash
     * @return the decoded variables by name, or empty if the path does not match
     * @throws HttpProblemException 400 if the path matches but a variable is malformed
     */
    Optional<Map<String, String>> match(String rawPath) {
        Matcher parts = regex.matcher(rawPath);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < variables.size(); i++) {
            values.put(variables.get(i), PercentDecoder.ofPath(parts.group(i + 1)));
        }
        return Optional.of(values);
    }

    /** Removes repeated and trailing slashes, for looking up patterns without variables. */
    static String normalized(String rawPath) {
        String single = rawPath.replaceAll("/+", "/");
        return single.length() > 1 && single.endsWith("/") ? single.substring(0, single.length() - 1) : single;
    }
}
