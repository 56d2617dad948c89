/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.vertx.ext.web.MIMEHeader;
import io.vertx.ext.web.RoutingContext;
import java.util.Comparator;
import java.util.List;

/** Whether the one media type that a resource has is acceptable (RFC 9110 §12.5.1). */
public final class ContentNegotiation {
    public static final String JSON = "application/json";
    public static final String EVENTS = "text/event-stream";

    private ContentNegotiation() {}

    /**
     * Refuses a request whose {@code Accept} rules the media type out. Without that header, all is acceptable.
     *
     * @param mediaType type and subtype in lower case, without parameters
     * @throws ProblemException 406
     */
    public static void require(RoutingContext context, String mediaType) {
        if (!accepts(context, mediaType)) {
            throw new ProblemException(406, "what is here is " + mediaType + ", which Accept rules out");
        }
    }

    /** The most specific range that covers the type decides; its weight must not be 0, which Vert.x does not look at. */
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
