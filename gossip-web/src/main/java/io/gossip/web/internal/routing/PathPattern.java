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
 * A path with variables, {@code /api/v1/members/{nodeId}/keys/{key}}. It is compared with the path as the client sent it,
 * split before it is decoded: a segment may stand for any text, {@code .}, {@code ..} and escaped slashes included. Several
 * slashes are as good as one, and those at the end do not count. Only a variable at the end that is marked, {@code {key*}},
 * takes the whole rest with its slashes.
 */
public final class PathPattern {
    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)(\\*?)}");

    private final String text;
    private final List<String> variables = new ArrayList<>();
    private final Pattern form;

    PathPattern(String text) {
        this.text = text;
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
        form = Pattern.compile(expression + "/*+", Pattern.DOTALL);
    }

    /** Whether there is but one path, so that it can be looked up. */
    boolean isFixed() {
        return variables.isEmpty();
    }

    /** The pattern as the API document writes it. */
    public String text() {
        return text.replace("*}", "}");
    }

    /**
     * Compares with a path.
     *
     * @param rawPath begins with a slash; percent-encoded
     * @return the decoded variables by name; empty if it is another path
     * @throws ProblemException 400 if it is this path, and a variable in it is malformed
     */
    Optional<Map<String, String>> match(String rawPath) {
        Matcher parts = form.matcher(rawPath);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < variables.size(); i++) {
            values.put(variables.get(i), PercentDecoder.ofPath(parts.group(i + 1)));
        }
        return Optional.of(values);
    }

    /** The path without the slashes that do not count, for those that have no variable. */
    static String tidied(String rawPath) {
        String single = rawPath.replaceAll("/+", "/");
        return single.length() > 1 && single.endsWith("/") ? single.substring(0, single.length() - 1) : single;
    }
}
