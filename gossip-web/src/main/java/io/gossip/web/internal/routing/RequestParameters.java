/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.gossip.config.internal.text.DurationFormat;
import io.gossip.core.internal.text.Utf8;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The strictly parsed parameters of a request. A lenient parser would silently change the key or value that the client
 * meant, for example for a broken escape, invalid UTF-8 or a semicolon.
 *
 * <p>Only the expected names are retained, so that a long query with other names uses no memory.
 */
public final class RequestParameters {
    public static final String WAIT = "wait";
    public static final String ON = "on";

    /** The only parameter that may be repeated. */
    public static final String WHERE = "where";

    private static final int MAX_CONDITIONS = 16;
    private static final Pattern POSITIVE = Pattern.compile("[1-9][0-9]{0,8}");
    private static final Duration MAX_WAIT = Duration.ofSeconds(60);
    private static final LastResult<String, Duration> DURATIONS = new LastResult<>(DurationFormat::parse);

    private final List<String> names;
    private final boolean ignoreUnknown;
    private final Map<String, String> values = new HashMap<>();
    private final List<String> conditions = new ArrayList<>();

    private RequestParameters(boolean ignoreUnknown, String... names) {
        this.names = Arrays.asList(names);
        this.ignoreUnknown = ignoreUnknown;
    }

    /**
     * Parses the path variables and the query. The path variable {@code nodeId} becomes {@code node_id}.
     *
     * @param names the only names that the query may contain
     * @throws HttpProblemException 400 if the query is malformed, contains another name, or repeats a name or path variable
     */
    public static RequestParameters of(RoutingContext context, String... names) {
        return read(context, new RequestParameters(false, names));
    }

    /** Parses like {@link #of}, but ignores unknown names in the query. */
    public static RequestParameters ignoringUnknown(RoutingContext context, String... names) {
        return read(context, new RequestParameters(true, names));
    }

    private static RequestParameters read(RoutingContext context, RequestParameters parameters) {
        HttpResource.pathValues(context)
                .forEach((name, value) -> parameters.values.put(name.equals("nodeId") ? "node_id" : name, value));
        return parameters.add(context.request().query());
    }

    /**
     * Adds parameters in the format {@code application/x-www-form-urlencoded}.
     *
     * @param encoded the parameters, with one char per byte, or null for none
     * @throws HttpProblemException 400 if they are malformed or repeat a name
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

    /** Returns a required parameter, or throws a problem with status 400. */
    public String required(String name) {
        return get(name)
                .orElseThrow(() -> new HttpProblemException(
                        400, "parameter '" + name + "' is missing; add " + name + "=VALUE to the query"));
    }

    /**
     * Returns the parameter {@value #WAIT}, a duration such as {@code 30s}, {@code 500ms} or {@code 1m}.
     *
     * @return 0 to 60,000 milliseconds; 0 if the parameter is absent
     * @throws HttpProblemException 400 if the duration is malformed or too long
     */
    public long waitMillis() {
        Duration wait = values.containsKey(WAIT) ? duration(WAIT) : Duration.ZERO;
        if (wait.compareTo(MAX_WAIT) > 0) {
            throw new HttpProblemException(
                    400,
                    "parameter '" + WAIT + "' must be a duration of at most 60s, such as 30s or 500ms, was '"
                            + abbreviate(required(WAIT)) + "'");
        }
        return wait.toMillis();
    }

    /** Returns a required duration within inclusive bounds of whole seconds, or throws a problem with status 400. */
    public Duration duration(String name, Duration min, Duration max) {
        Duration duration = duration(name);
        if (duration.compareTo(min) < 0 || duration.compareTo(max) > 0) {
            throw new HttpProblemException(
                    400,
                    "parameter '" + name + "' must be a duration between " + min.toSeconds() + "s and "
                            + max.toSeconds() + "s, was '" + abbreviate(required(name)) + "'");
        }
        return duration;
    }

    private Duration duration(String name) {
        try {
            return DURATIONS.of(required(name));
        } catch (IllegalArgumentException malformed) {
            throw new HttpProblemException(400, "parameter '" + name + "': " + malformed.getMessage());
        }
    }

    /**
     * Returns the parameter {@code limit}, the maximum number of results.
     *
     * @param max the largest allowed value
     * @return 1 to {@code max}, or empty if the parameter is absent
     * @throws HttpProblemException 400 if the value is malformed or out of range
     */
    public Optional<Integer> limit(int max) {
        return get("limit").map(text -> positive("limit", max));
    }

    /** Returns a required number from 1 to {@code max}, or throws a problem with status 400. */
    public int positive(String name, int max) {
        String text = required(name);
        if (POSITIVE.matcher(text).matches() && Integer.parseInt(text) <= max) {
            return Integer.parseInt(text);
        }
        throw new HttpProblemException(
                400,
                "parameter '" + name + "' must be a whole number between 1 and " + max + ", was '" + abbreviate(text)
                        + "'");
    }

    /** Returns the values of the parameter {@value #WHERE}. */
    public List<String> conditions() {
        return List.copyOf(conditions);
    }

    /** Returns whether the parameter {@value #ON} asks for a tag that depends only on the selected data. */
    public boolean onData() {
        return oneOf(ON, List.of("change", "data")).equals("data");
    }

    /** Returns a boolean parameter, which defaults to false. */
    public boolean flag(String name) {
        return oneOf(name, List.of("false", "true")).equals("true");
    }

    /** Returns a parameter that must have one of the allowed values. The first is the default. */
    public String oneOf(String name, List<String> allowed) {
        String value = get(name).orElse(allowed.get(0));
        if (!allowed.contains(value)) {
            throw new HttpProblemException(
                    400,
                    "parameter '" + name + "' must be one of " + String.join(", ", allowed) + ", was '"
                            + abbreviate(value) + "'");
        }
        return value;
    }

    private void rejectUnknown(String name) {
        if (!ignoreUnknown) {
            throw new HttpProblemException(
                    400,
                    "parameter '" + abbreviate(name) + "' is unknown"
                            + (names.isEmpty()
                                    ? "; remove it, because this route takes no query parameters"
                                    : "; allowed: " + String.join(", ", new TreeSet<>(names))));
        }
    }

    private static String abbreviate(String name) {
        return Utf8.shortened(name, 80);
    }

    private void addPair(String pair) {
        int equals = pair.indexOf('=');
        String name = PercentDecoder.ofForm(equals < 0 ? pair : pair.substring(0, equals));
        if (!names.contains(name)) {
            rejectUnknown(name);
            return;
        }
        String value = equals < 0 ? "" : PercentDecoder.ofForm(pair.substring(equals + 1));
        if (name.equals(WHERE)) {
            if (conditions.size() == MAX_CONDITIONS) {
                throw new HttpProblemException(
                        400, "parameter '" + WHERE + "' may be given at most " + MAX_CONDITIONS + " times");
            }
            conditions.add(value);
        } else if (values.put(name, value) != null) {
            throw new HttpProblemException(
                    400,
                    "parameter '" + name + "' is given more than once; pass it only once, counting the path, the"
                            + " query and a form body");
        }
    }
}
