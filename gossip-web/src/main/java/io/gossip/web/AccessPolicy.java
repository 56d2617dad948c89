/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.web.internal.routing.AccessLevel;
import io.gossip.web.internal.routing.Feature;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;

/** Decides which features the HTTP interface has, and who may use them. Implementations are immutable. */
sealed interface AccessPolicy permits RequestAccessPolicy, MountAccessPolicy {
    /** Throws a {@code HttpProblemException} if the request does not have the required access. */
    void check(RoutingContext context, AccessLevel required);

    /** Returns the access levels that require a bearer token. */
    Set<AccessLevel> tokenLevels();

    /** Returns the features that nobody may use. */
    Set<Feature> omitted();

    /** Responds to a CORS preflight request, or calls the next handler. */
    void cors(RoutingContext context);
}
