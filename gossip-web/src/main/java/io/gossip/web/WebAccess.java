/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.settings.TokenFile;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.RoutingContext;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * A group of clients that may read or write through a {@link GossipRouter}.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class WebAccess {
    static final WebAccess NOBODY = new WebAccess(request -> false, List.of());
    private static final WebAccess ANYONE = new WebAccess(request -> true, List.of());

    private final Predicate<RoutingContext> admitted;
    private final List<String> tokens;

    private WebAccess(Predicate<RoutingContext> admitted, List<String> tokens) {
        this.admitted = admitted;
        this.tokens = tokens;
    }

    /** {@return every client whose request reaches the router} This group can be readers, but not writers. */
    public static WebAccess anyone() {
        return ANYONE;
    }

    /**
     * {@return the clients that send one of the given tokens in the header {@code Authorization: Bearer TOKEN}}
     *
     * @param tokens one or more secrets in the format of {@link AccessToken}
     * @throws IllegalArgumentException if there is no token, or one has an invalid format
     * @throws NullPointerException if a token is null
     */
    public static WebAccess tokens(String... tokens) {
        if (tokens.length == 0) {
            throw new IllegalArgumentException("the list of tokens is empty; pass at least one");
        }
        for (String token : tokens) {
            TokenFile.checkFormat(Objects.requireNonNull(token, "a token is null; check that its setting exists"));
        }
        return new WebAccess(request -> false, List.of(tokens));
    }

    /**
     * {@return the users that an earlier handler of the application has authenticated, and that meet a condition} A
     * request without a {@linkplain RoutingContext#user() user} is rejected, so a missing handler exposes nothing.
     *
     * @param condition is called for each request, on its thread, and must not block. If it throws, the request is
     *     rejected with status 500
     */
    public static WebAccess users(Predicate<User> condition) {
        Objects.requireNonNull(condition, "condition");
        return new WebAccess(request -> request.user() != null && meets(request.user(), condition), List.of());
    }

    private static boolean meets(User user, Predicate<User> condition) {
        try {
            return condition.test(user);
        } catch (RuntimeException failure) {
            VertxAwareLoggerFactory.of(WebAccess.class)
                    .log(
                            Level.ERROR,
                            "A request was rejected because the condition passed to WebAccess.users threw an exception",
                            failure);
            throw new HttpProblemException(500, "the application's access condition failed; see its log");
        }
    }

    boolean isAnyone() {
        return equals(ANYONE);
    }

    boolean admitsWithoutToken(RoutingContext request) {
        return admitted.test(request);
    }

    List<String> acceptedTokens() {
        return tokens;
    }
}
