/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.orders;

import io.gossip.eventbus.MembersPublication;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;

/** Writes each membership change as a line of JSON. */
class MemberLog extends VerticleBase {
    @Override
    public Future<?> start() {
        return vertx.eventBus()
                .<MembersPublication>localConsumer(
                        "gossip.members",
                        event -> System.out.println(event.body().toJson().encode()))
                .completion();
    }
}
