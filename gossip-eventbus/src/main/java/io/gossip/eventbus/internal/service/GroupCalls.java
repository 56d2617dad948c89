/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.service;

import io.gossip.transport.group.GroupPart;
import io.gossip.transport.group.GroupStatus;
import io.vertx.core.Future;
import java.util.Optional;

/** What a member answers about its part in consistent data, if it has one. */
final class GroupCalls {
    private GroupCalls() {}

    static Future<Optional<GroupStatus>> status(Optional<GroupPart> part) {
        return part.isEmpty()
                ? Future.succeededFuture(Optional.empty())
                : part.get().status().map(Optional::of);
    }

    static Future<Boolean> restart(Optional<GroupPart> part, boolean allowEmpty) {
        return part.map(own -> own.restart(allowEmpty))
                .orElseGet(() -> Future.failedFuture("this member takes no part in consistent data"))
                .recover(refusal -> Future.failedFuture(ServiceErrors.of(422, ServiceErrors.messageOf(refusal))));
    }
}
