/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Offering;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;

/** An offer over HTTP, which is renewed for some time, changes its metadata, and is then deleted or left to expire. */
final class Lease {
    static final String SERVICE = "reports";
    private static final int PORT = 9_100;
    private static final String PATH = "/api/v1/services/" + SERVICE + "/" + PORT;
    private static final long EXPIRY_MILLIS = 6_000;
    private static final long RENEWAL_MILLIS = 2_000;

    private final Site site;
    private boolean isActive;

    Lease(Site site) {
        this.site = site;
    }

    void begin() {
        if (!isActive) {
            isActive = true;
            renew(site.offering(SERVICE, PORT, "1"));
        }
    }

    private void renew(Offering offering) {
        double sent = site.now();
        offering.gone = History.NEVER;
        site.api()
                .send(
                        HttpMethod.PUT,
                        PATH + "?expires=" + EXPIRY_MILLIS + "ms",
                        JsonObject.of("metadata", JsonObject.of("version", offering.version))
                                .encode())
                .onComplete(result -> {
                    offering.gone = site.now() + EXPIRY_MILLIS;
                    if (result.succeeded()
                            && result.result().status() == 204
                            && site.now() < Math.min(offering.ending, sent + EXPIRY_MILLIS)) {
                        offering.due = Math.min(offering.due, site.now());
                        offering.ending = sent + EXPIRY_MILLIS;
                        site.later(RENEWAL_MILLIS, () -> proceed(offering));
                    } else {
                        rest();
                    }
                });
    }

    private void proceed(Offering offering) {
        switch (site.random.nextInt(24)) {
            case 0 -> rest();
            case 1 -> {
                offering.end(site.now(), History.NEVER);
                site.api()
                        .send(HttpMethod.DELETE, PATH, "")
                        .expecting(response -> response.status() == 200)
                        .onSuccess(deleted -> offering.end(site.now(), site.now()))
                        .onComplete(done -> isActive = false);
            }
            case 2 -> {
                offering.end(site.now(), History.NEVER);
                renew(site.offering(SERVICE, PORT, offering.version.equals("1") ? "2" : "1"));
            }
            default -> renew(offering);
        }
    }

    private void rest() {
        site.later(EXPIRY_MILLIS, () -> isActive = false);
    }
}
