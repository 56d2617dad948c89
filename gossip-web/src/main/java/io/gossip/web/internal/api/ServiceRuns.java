/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.eventbus.internal.index.ProviderIndex;
import io.gossip.web.internal.rendering.ChunkedBodyBuilder;
import io.gossip.web.internal.rendering.SharedResponseChunks;
import io.gossip.web.internal.rendering.Utf8JsonWriter;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the document of an {@link IndexQuery} from runs of adjacent services. The index keeps the JSON of a run with its first
 * service, and documents refer to it. So a change encodes one run, and neither copies the others nor holds them twice.
 *
 * <p>Whether a service begins a run depends only on that service, so a change does not move the other boundaries.
 *
 * <p><b>Threads:</b> thread-safe. Two threads may race, and encode the same run.
 */
final class ServiceRuns {
    /** A run has about 2^7 offers on average, which fill a chunk or two. */
    private static final int RUN_BITS = 7;

    /** Spreads the hash codes of similar names. */
    private static final int GOLDEN_RATIO = 0x9e3779b9;

    private record Run(List<Object> identities, SharedResponseChunks json) {}

    private static final class Slot {
        volatile @Nullable Run latest;
    }

    private ServiceRuns() {}

    static SharedResponseChunks body(IndexQuery query, ProviderIndex index) {
        String name = query.name();
        List<String> names = name == null ? List.copyOf(index.offerNames()) : List.of(name);
        List<SharedResponseChunks> runs = new ArrayList<>();
        int from = 0;
        for (int to = 1; to <= names.size(); to++) {
            if (to == names.size() || beginsRun(index, names.get(to))) {
                runs.add(json(query, index, names.subList(from, to)));
                from = to;
            }
        }
        ChunkedBodyBuilder target = new ChunkedBodyBuilder();
        target.append(query.form().start);
        target.appendElements(runs);
        target.append(query.form().end);
        return target.finish();
    }

    private static boolean beginsRun(ProviderIndex index, String name) {
        int lot = (name.hashCode() * GOLDEN_RATIO) >>> (Integer.SIZE - RUN_BITS);
        return lot < index.offers(name).size();
    }

    private static SharedResponseChunks json(IndexQuery query, ProviderIndex index, List<String> names) {
        List<Object> identities = names.stream().map(index::identity).toList();
        Slot slot = index.derive(names.get(0), query.selection(), List.of(query), Slot.class, Slot::new);
        Run run = slot.latest;
        if (run == null || !run.identities().equals(identities)) {
            List<JsonObject> elements =
                    names.stream().flatMap(name -> query.elements(index, name)).toList();
            run = new Run(identities, Utf8JsonWriter.elements(elements));
            slot.latest = run;
        }
        return run.json();
    }
}
