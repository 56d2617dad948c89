/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.admin;

import io.gossip.eventbus.GossipVerticle;
import io.gossip.web.GossipWebVerticle;
import io.gossip.web.internal.monitoring.TextMeterRegistry;
import io.micrometer.core.instrument.MeterRegistry;

/** The registry of the admin server. It is a class of its own, so that the server also runs without Micrometer. */
final class AdminMeters {
    private final MeterRegistry registry = new TextMeterRegistry();

    void measure(GossipWebVerticle web) {
        web.meterRegistry(registry);
    }

    void measure(GossipVerticle member) {
        member.meterRegistry(registry);
    }
}
