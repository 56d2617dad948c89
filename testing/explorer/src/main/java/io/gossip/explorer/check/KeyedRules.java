/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The rules for keyed requests. The reply to a request is its body and the name of the member that handled it. */
final class KeyedRules {
    private KeyedRules() {}

    static Verdict check(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        Map<String, List<History.Delivery>> deliveries =
                history.deliveries.stream().collect(Collectors.groupingBy(History.Delivery::request));
        for (List<Operation> key :
                history.byKey(kind -> kind == Operation.Kind.KEYED_REQUEST).values()) {
            Operation previous = null;
            Life owner = null;
            for (Operation request : key) {
                List<History.Delivery> handled = deliveries.getOrDefault(request.argument, List.of());
                boolean isAnswered = request.hasSucceeded() && handled.size() == 1 && matches(request, handled.get(0));
                verdict.check(
                        isAnswered || (!request.hasSucceeded() && handled.size() <= 1),
                        () -> request + ", but was handled as " + handled);
                if (isAnswered) {
                    Life consumer = handled.get(0).life();
                    if (previous != null && owner != null && !consumer.equals(owner)) {
                        Operation before = previous;
                        verdict.judge(
                                false,
                                Harm.CHANGED_OWNER,
                                exemptions.progress.forNewOwner(before, owner, request, consumer),
                                () -> "The owner changed in a stable cluster: " + before + ", and " + request);
                    }
                    previous = request;
                    owner = consumer;
                }
            }
        }
        return verdict;
    }

    private static boolean matches(Operation request, History.Delivery delivery) {
        return delivery.key().equals(request.key)
                && (delivery.request() + " " + delivery.life()).equals(request.result);
    }
}
