/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.gossip.config.internal.text.DurationText;
import io.gossip.core.identity.Utf8;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a request, read strictly: what a lenient reader would silently change (a broken escape, bytes that
 * are not UTF-8, a semicolon taken for a separator) would end up as another key or value than the client meant.
 *
 * <p>Only the names asked for are kept, so that a long query of nonsense costs nothing.
 */
public final class RequestParameters {
    public static final String WAIT = "wait";
    private static final Duration MAX_WAIT = Duration.ofSeconds(60);

    private final Set<String> names;
    private final boolean othersAllowed;
    private final Map<String, String> values = new HashMap<>();

    private RequestParameters(boolean othersAllowed, String... names) {
        this.names = Set.of(names);
        this.othersAllowed = othersAllowed;
    }

    /**
     * What the path of a request holds, and its query.
     *
     * @param names that the query may have, and no others; what is {@code nodeId} in the path is {@code node_id} here
     * @throws ProblemException 400 if the query is malformed, has another name, or one twice or in the path already
     */
    public static RequestParameters of(RoutingContext context, String... names) {
        return read(context, new RequestParameters(false, names));
    }

    /** The same, but other names in the query do not count. */
    public static RequestParameters among(RoutingContext context, String... names) {
        return read(context, new RequestParameters(true, names));
    }

    private static RequestParameters read(RoutingContext context, RequestParameters parameters) {
        HttpResource.pathValues(context)
                .forEach((name, value) -> parameters.values.put(name.equals("nodeId") ? "node_id" : name, value));
        return parameters.add(context.request().query());
    }

    /**
     * Adds parameters in the form of {@code application/x-www-form-urlencoded}.
     *
     * @param encoded one char for each byte; null for none
     * @throws ProblemException 400 if it is malformed or gives one of the names twice
     */
    public RequestParameters add(@Nullable String encoded) {
        if (encoded == null) {
            return this;
        }
        int from = 0;
        while (from <= encoded.length()) {
            int separator = encoded.indexOf('&', from);
            int to = separator < 0 ? encoded.length() : separator;
            if (to > from) {
                addPair(encoded.substring(from, to));
            }
            from = to + 1;
        }
        return this;
    }

    public Optional<String> get(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /** A parameter that must be there, with a problem 400 if it is not. */
    public String required(String name) {
        return get(name).orElseThrow(() -> new ProblemException(400, "parameter '" + name + "' is missing"));
    }

    /**
     * How long the answer may be held: {@value #WAIT}, such as {@code 30s}, {@code 500ms} or {@code 1m}.
     *
     * @return milliseconds, 0 to 60,000; 0 if it was not given
     * @throws ProblemException 400 if it is no such time, or a longer one
     */
    public long waitMillis() {
        Duration wait;
        try {
            wait = DurationText.parse(get(WAIT).orElse("0s"));
        } catch (IllegalArgumentException malformed) {
            throw new ProblemException(400, "parameter '" + WAIT + "': " + malformed.getMessage());
        }
        if (wait.compareTo(MAX_WAIT) > 0) {
            throw new ProblemException(
                    400, "parameter '" + WAIT + "' must be a time of at most 60s, such as 30s or 500ms");
        }
        return wait.toMillis();
    }

    /**
     * How many to answer at most: {@code limit}.
     *
     * @param most that may be asked for
     * @return 1 to {@code most}; empty if it was not given
     * @throws ProblemException 400 if it is another
     */
    public Optional<Integer> limit(int most) {
        return get("limit").map(text -> {
            if (text.matches("[1-9][0-9]{0,8}") && Integer.parseInt(text) <= most) {
                return Integer.valueOf(text);
            }
            throw new ProblemException(400, "parameter 'limit' must be between 1 and " + most);
        });
    }

    /** A parameter that is {@code true} or {@code false}; false if it was not given. */
    public boolean flag(String name) {
        return oneOf(name, List.of("false", "true")).equals("true");
    }

    /** A parameter that has one of some values; the first of them if it was not given. */
    public String oneOf(String name, List<String> allowed) {
        String value = get(name).orElse(allowed.get(0));
        if (!allowed.contains(value)) {
            throw new ProblemException(400, "parameter '" + name + "' must be one of " + String.join(", ", allowed));
        }
        return value;
    }

    private void refuseOther(String name) {
        if (!othersAllowed) {
            throw new ProblemException(
                    400,
                    "parameter '" + shown(name) + "' is unknown here"
                            + (names.isEmpty() ? "" : ", known: " + String.join(", ", new TreeSet<>(names))));
        }
    }

    private static String shown(String name) {
        return Utf8.shortened(name, 80);
    }

    private void addPair(String pair) {
        int equals = pair.indexOf('=');
        String name = PercentDecoder.ofForm(equals < 0 ? pair : pair.substring(0, equals));
        if (!names.contains(name)) {
            refuseOther(name);
            return;
        }
        String value = equals < 0 ? "" : PercentDecoder.ofForm(pair.substring(equals + 1));
        if (values.put(name, value) != null) {
            throw new ProblemException(400, "parameter '" + name + "' is given more than once");
        }
    }
}
