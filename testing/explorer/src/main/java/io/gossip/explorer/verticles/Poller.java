/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The long poller of the guide. It keeps its data and its tag when its member restarts. */
final class Poller {
    private static final long WAIT_MILLIS = 20_000;
    private static final long RETRY_MILLIS = 400;

    /** A change that is undone at once ends a poll without news, but not several in a row. */
    private static final int MAX_NEEDLESS = 3;

    final Route route;
    private int needless;
    private String tag = "";
    private Set<?> rows = Set.of();
    private boolean isUnavailable;
    private @Nullable String violation;

    /** When its latest request began. */
    double asked;

    Poller(Route route) {
        this.route = route;
    }

    void poll(Site site) {
        asked = site.now();
        // A request that is held would not show that a 503 has ended.
        long wait = isUnavailable ? 0 : WAIT_MILLIS;
        site.api().get(route.path() + "wait=" + wait + "ms", tag).onComplete(result -> {
            if (result.succeeded() && site.isRunning()) {
                take(result.result(), site.now() - asked >= wait || site.life.isRedeployed(asked, site.now()));
            }
            // Some changes fall between two requests.
            site.later(
                    result.failed() || isUnavailable ? RETRY_MILLIS : site.random.nextInt(4) == 0 ? 100 : 1,
                    () -> poll(site));
        });
    }

    void take(Api.Response response, boolean mayBeUnchanged) {
        isUnavailable = response.status() == 503;
        boolean isNews = response.status() == 200 && !response.tag().equals(tag);
        needless = isNews || isUnavailable || (response.status() == 304 && mayBeUnchanged) ? 0 : needless + 1;
        if (isNews) {
            tag = response.tag();
            rows = route.rows().apply(response.json()).collect(Collectors.toSet());
            for (Object row : rows) {
                if (row instanceof Route.Violation(String description)) {
                    violation = description;
                }
            }
        } else if (needless > MAX_NEEDLESS || !List.of(200, 304, 503).contains(response.status())) {
            violation = "was not held with the tag " + tag + ", but got status " + response.status();
        }
    }

    @Nullable
    String difference(Stream<?> expected) {
        return violation != null
                ? violation
                : Truth.difference(
                        isUnavailable ? Set.of(Route.UNAVAILABLE) : rows, expected.collect(Collectors.toSet()));
    }
}
