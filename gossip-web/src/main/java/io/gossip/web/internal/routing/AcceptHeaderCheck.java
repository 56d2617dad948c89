/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.vertx.ext.web.MIMEHeader;
import io.vertx.ext.web.RoutingContext;
import java.util.Comparator;
import java.util.List;

/** Checks whether the single media type of a resource is acceptable to the client (RFC 9110 §12.5.1). */
public final class AcceptHeaderCheck {
    public static final String JSON = "application/json";
    public static final String EVENTS = "text/event-stream";
    static final String PROBLEM = "application/problem+json";

    private AcceptHeaderCheck() {}

    /**
     * Rejects a request whose {@code Accept} header excludes the media type. Without the header, every type is
     * acceptable. The same holds if it names only the type of the errors: generated clients send the first JSON type of
     * an operation, which is that one if a success has no JSON body.
     *
     * @param mediaType the type and subtype in lower case, without parameters
     * @throws HttpProblemException 406 if the type is not acceptable
     */
    public static void require(RoutingContext context, String mediaType) {
        if (!accepts(context, mediaType) && !PROBLEM.equals(context.request().getHeader("Accept"))) {
            throw new HttpProblemException(
                    406,
                    "this resource is available only as " + mediaType
                            + ", which Accept excludes; add that type to the Accept header, or omit the header");
        }
    }

    /** Returns whether the most specific matching range has a weight above 0. Vert.x itself ignores a weight of 0. */
    public static boolean accepts(RoutingContext context, String mediaType) {
        List<MIMEHeader> ranges = context.parsedHeaders().accept();
        return ranges.isEmpty()
                || ranges.stream()
                        .filter(range -> fit(range, mediaType) >= 0)
                        .max(Comparator.comparingInt(range -> fit(range, mediaType)))
                        .filter(range -> range.weight() > 0)
                        .isPresent();
    }

    private static int fit(MIMEHeader range, String mediaType) {
        if (range.mediaType().equalsIgnoreCase(mediaType)) {
            return 2;
        }
        if (range.component().equals("*")) {
            return 0;
        }
        String type = mediaType.substring(0, mediaType.indexOf('/'));
        return range.component().equalsIgnoreCase(type) && range.subComponent().equals("*") ? 1 : -1;
    }
}
