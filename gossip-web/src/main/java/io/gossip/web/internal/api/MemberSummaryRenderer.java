/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.HttpAddress;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.index.OfferStatus;
import io.gossip.eventbus.internal.index.ProviderIndex;
import io.gossip.eventbus.internal.inprocess.SnapshotUpdate;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.eventbus.internal.picture.PictureInternals;
import io.gossip.web.internal.diagnosis.Facts.ListedMember;
import io.gossip.web.internal.diagnosis.Facts.Offer;
import io.gossip.web.internal.diagnosis.ServiceRules;
import io.gossip.web.internal.rendering.ChunkedBodyBuilder;
import io.gossip.web.internal.rendering.DataDigest;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.MemberFragmentCache;
import io.gossip.web.internal.rendering.RenderedJsonDocument;
import io.gossip.web.internal.rendering.Utf8JsonWriter;
import io.gossip.web.internal.routing.LastResult;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Renders the bodies of {@code GET /api/v1/members} and {@code GET /api/v1/members/{nodeId}}. The list is built from
 * one cached fragment per member.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class MemberSummaryRenderer {
    static final String LIST = "members-v1";
    static final String ONE = "member";
    private static final int MAX_FILTERS_WITH_KEYS = 64;

    // Each write of a member renders its summary again, and leaves these values as they were.
    private static final LastResult<String, Optional<String>> ADDRESSES =
            new LastResult<>(text -> HttpAddress.parse(text).map(HttpAddress::toString));
    private static final LastResult<String, Optional<List<String>>> VERSIONS =
            new LastResult<>(MemberSummaryRenderer::parseVersions);
    private static final LastResult<String, DataDigest> CLUSTER_IDS = new LastResult<>(DataDigest::of);

    /** The fields that differ between members that agree, or change with writes of unrelated keys. */
    private static final List<String> NOT_DATA = List.of("since_ms", "keys", "max_version", "last_gc_version");

    private final LastResult<SnapshotUpdate, List<MemberPicture>> ready = new LastResult<>(SnapshotUpdate::ready);

    /** A poll asks for a tag, and then for the document that carries it. */
    private final LastResult<Map.Entry<Filter, SnapshotUpdate>, EntityTag> dataTags =
            new LastResult<>(asked -> computeDataTag(asked.getKey(), asked.getValue()));

    private final Summaries ofAll = new Summaries();

    /** These are apart, because a ready member is shown with its former keys during a reset. */
    private final Summaries ofReady = new Summaries();

    /** The least recently used come first. */
    private final Map<Filter, MemberFragmentCache<MemberValues>> values = new LinkedHashMap<>(16, 0.75f, true);

    /** The values of the parameter {@code state}. */
    enum State {
        ALL,
        READY,
        LIVE,
        DEAD,
        LEFT;

        boolean includes(MemberState state) {
            return switch (this) {
                case ALL -> true;
                case READY, LIVE -> state == MemberState.LIVE;
                case DEAD -> state == MemberState.DEAD;
                case LEFT -> state == MemberState.LEFT;
            };
        }
    }

    private static final class Summaries {
        final MemberFragmentCache<byte[]> fragments =
                new MemberFragmentCache<>(member -> Utf8JsonWriter.bytes(json(member)));
        final MemberFragmentCache<DataDigest> digests = new MemberFragmentCache<>(MemberSummaryRenderer::digest);
    }

    /**
     * What a list shows.
     *
     * @param state the required state
     * @param service a service that the member offers or has registered; empty for all members
     * @param nodeId the required node id; empty for all members
     * @param keys the prefix of the keys to show; empty for none
     */
    record Filter(State state, Optional<String> service, Optional<String> nodeId, Optional<String> keys) {
        boolean matches(MemberPicture member) {
            return state.includes(member.state())
                    && (nodeId.isEmpty()
                            || nodeId.get().equals(member.identity().nodeId()))
                    && (service.isEmpty() || PictureInternals.offerNames(member).contains(service.get()));
        }

        /** Returns the tag without {@code on=data}. Between two publications, keys can only settle, so their count names the list. */
        EntityTag tag(SnapshotUpdate update) {
            return EntityTag.of(
                    update.picture(),
                    state == State.READY ? LIST + "-" + update.unsettled().size() : LIST);
        }
    }

    /** The members that a filter has chosen among candidates, whose summaries all filters share. */
    private record Shown(Summaries summaries, List<MemberPicture> candidates, int[] positions) {
        List<MemberPicture> members() {
            return among(candidates);
        }

        /** Picks from a list with one element for each candidate. */
        <T> List<T> among(List<T> all) {
            return positions.length == all.size()
                    ? all
                    : Arrays.stream(positions).mapToObj(all::get).toList();
        }
    }

    private Shown select(Filter filter, SnapshotUpdate update) {
        boolean isReady = filter.state() == State.READY;
        List<MemberPicture> candidates =
                isReady ? ready.of(update) : update.picture().members();
        int[] positions = new int[candidates.size()];
        int count = 0;
        for (int i = 0; i < positions.length; i++) {
            if (filter.matches(candidates.get(i))) {
                positions[count++] = i;
            }
        }
        return new Shown(isReady ? ofReady : ofAll, candidates, Arrays.copyOf(positions, count));
    }

    /** Returns a function that renders the members that match a filter, and reuses the values of unchanged ones. */
    Function<SnapshotUpdate, RenderedJsonDocument> list(Filter filter, boolean onData) {
        MemberFragmentCache<MemberValues.Field> fields = new MemberFragmentCache<>(
                (member, earlier) -> MemberValues.field(member, filter.keys().orElseThrow(), earlier));
        return update -> {
            ClusterPicture picture = update.picture();
            Shown shown = select(filter, update);
            List<byte[]> summaries = shown.among(shown.summaries().fragments.of(shown.candidates()));
            List<MemberValues.Field> added = filter.keys().isEmpty() ? List.of() : fields.of(shown.members());
            ChunkedBodyBuilder target = new ChunkedBodyBuilder();
            target.append("{\"sequence\":" + Long.toUnsignedString(picture.sequence()) + ",\"cluster_id\":");
            target.append(Utf8JsonWriter.bytes(picture.clusterId()));
            target.append(",\"members\":[");
            for (int i = 0; i < summaries.size(); i++) {
                byte[] summary = summaries.get(i);
                target.write(summary, 0, summary.length - 1); // without its closing brace
                if (!added.isEmpty()) {
                    target.append(added.get(i).json());
                }
                target.write('}');
                if (i + 1 < summaries.size()) {
                    target.write(',');
                }
            }
            target.append("]}");
            return new RenderedJsonDocument(onData ? dataTag(filter, update) : filter.tag(update), target.finish());
        };
    }

    /** Renders one member. */
    static RenderedJsonDocument one(EntityTag tag, MemberPicture member) {
        return RenderedJsonDocument.of(tag, json(member));
    }

    EntityTag dataTag(Filter filter, SnapshotUpdate update) {
        return dataTags.of(Map.entry(filter, update));
    }

    private EntityTag computeDataTag(Filter filter, SnapshotUpdate update) {
        Shown shown = select(filter, update);
        DataDigest sum = CLUSTER_IDS.of(update.picture().clusterId());
        for (DataDigest summary : shown.among(shown.summaries().digests.of(shown.candidates()))) {
            sum = sum.plus(summary);
        }
        if (filter.keys().isPresent()) {
            for (MemberValues member : valuesOf(filter, filter.keys().get()).of(shown.members())) {
                sum = sum.plus(member.digest());
            }
        }
        return sum.tag();
    }

    private synchronized MemberFragmentCache<MemberValues> valuesOf(Filter filter, String prefix) {
        MemberFragmentCache<MemberValues> found = values.computeIfAbsent(
                filter,
                missing -> new MemberFragmentCache<>((member, earlier) -> MemberValues.of(member, prefix, earlier)));
        if (values.size() > MAX_FILTERS_WITH_KEYS) {
            values.remove(values.keySet().iterator().next());
        }
        return found;
    }

    static DataDigest digest(MemberPicture member) {
        JsonObject json = json(member);
        NOT_DATA.forEach(json::remove);
        return DataDigest.of(json.encode());
    }

    /** Returns the number of member fragments rendered so far. */
    long fragmentsRendered() {
        return ofAll.fragments.renderCount() + ofReady.fragments.renderCount();
    }

    private static JsonObject json(MemberPicture member) {
        JsonObject json = member.summary().toJson().put("offers", new JsonArray(PictureInternals.offerNames(member)));
        member.since().ifPresent(since -> json.put("since_ms", since.toEpochMilli()));
        member.zone().ifPresent(zone -> json.put("zone", zone));

        HostNames.of(member).ifPresent(host -> json.put("host_name", host));
        role(member).ifPresent(role -> json.put("role", role));
        if (member.isPaused()) {
            json.put("paused", true).put("overdue", member.isOverdue());
        }
        return json.put("http", http(member).orElse(null))
                .put(
                        "protocol_versions",
                        protocolVersions(member).map(JsonArray::new).orElse(null));
    }

    /** {@return the same values for the rules of the diagnosis, with the offers that concern them} */
    static List<ListedMember> listed(ClusterPicture picture) {
        ProviderIndex index = PictureInternals.index(picture);
        Map<NodeIdentity, List<Offer>> offers = index.offerNames().stream()
                .filter(name -> ServiceRules.concern(name, index.offers(name)))
                .flatMap(name -> index.offers(name).stream())
                .collect(
                        Collectors.groupingBy(OfferStatus::member, Collectors.mapping(Offer::of, Collectors.toList())));
        return picture.members().stream()
                .map(member -> new ListedMember(
                        member.identity(),
                        JsonFieldCodec.enumName(member.state()),
                        member.since(),
                        http(member),
                        protocolVersions(member).map(Set::copyOf),
                        offers.getOrDefault(member.identity(), List.of()),
                        role(member)))
                .toList();
    }

    static Optional<String> role(MemberPicture member) {
        if (member.isLite()) {
            return Optional.of("lite");
        }
        // A picture omits the keys of the event bus, so a cluster manager is known by its capability.
        return member.value(ReservedKeys.CAN)
                .filter(words -> List.of(words.split(",", -1)).contains(EventBusReservedKeys.LITE_CAPABILITY))
                .or(() -> member.value(ReservedKeys.GROUP))
                .map(announced -> "data");
    }

    private static Optional<String> http(MemberPicture member) {
        return member.value(ReservedKeys.HTTP).flatMap(ADDRESSES::of);
    }

    private static Optional<List<String>> protocolVersions(MemberPicture member) {
        return member.value(ReservedKeys.PROTOCOL).flatMap(VERSIONS::of);
    }

    // The value is untrusted, and newer members may list versions that this one does not know.
    private static Optional<List<String>> parseVersions(String value) {
        return Optional.of(value)
                .filter(text -> text.matches("[0-9]{1,3}(,[0-9]{1,3}){0,9}"))
                .map(text -> Arrays.stream(text.split(",", -1))
                        .map(number -> "v" + number)
                        .toList());
    }
}
