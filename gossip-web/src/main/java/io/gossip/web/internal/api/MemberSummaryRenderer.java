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
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Renders the bodies of {@code GET /api/v1/members} and {@code GET /api/v1/members/{nodeId}}. The list is built from
 * one cached fragment per member.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class MemberSummaryRenderer {
    static final String LIST = "members-v1";
    static final String ONE = "member";

    /** The fields that differ between members that agree, or change with writes of unrelated keys. */
    private static final List<String> NOT_DATA = List.of("since_ms", "keys", "max_version", "last_gc_version");

    private final MemberFragmentCache<byte[]> fragments =
            new MemberFragmentCache<>(member -> Utf8JsonWriter.bytes(json(member)));
    private final MemberFragmentCache<DataDigest> digests = new MemberFragmentCache<>(MemberSummaryRenderer::digest);

    /**
     * A filter over members. An empty component matches all members.
     *
     * @param state the required state
     * @param service a service that the member offers or has registered
     * @param nodeId the required node id
     */
    record Filter(Optional<MemberState> state, Optional<String> service, Optional<String> nodeId) {}

    /** Returns a test of the positions in the snapshot's list of members. */
    private IntPredicate matching(Filter filter, ClusterPicture picture) {
        return i -> {
            MemberPicture member = picture.members().get(i);
            return filter.state().map(member.state()::equals).orElse(true)
                    && filter.nodeId().map(member.identity().nodeId()::equals).orElse(true)
                    && filter.service()
                            .map(name -> PictureInternals.offerNames(member).contains(name))
                            .orElse(true);
        };
    }

    /** Renders the members that match a filter. */
    RenderedJsonDocument list(Filter filter, boolean onData, ClusterPicture picture) {
        List<byte[]> members = fragments.of(picture);
        ChunkedBodyBuilder target = new ChunkedBodyBuilder();
        target.append("{\"sequence\":" + Long.toUnsignedString(picture.sequence()) + ",\"cluster_id\":");
        target.append(Utf8JsonWriter.bytes(picture.clusterId()));
        target.append(",\"members\":");
        target.appendArray(members, matching(filter, picture));
        target.append("}");
        return new RenderedJsonDocument(
                onData ? dataTag(filter, picture) : EntityTag.of(picture, LIST), target.finish());
    }

    /** Renders one member. */
    static RenderedJsonDocument one(EntityTag tag, MemberPicture member) {
        return RenderedJsonDocument.of(tag, json(member));
    }

    EntityTag dataTag(Filter filter, ClusterPicture picture) {
        List<DataDigest> all = digests.of(picture);
        return IntStream.range(0, all.size())
                .filter(matching(filter, picture))
                .mapToObj(all::get)
                .reduce(DataDigest.of(picture.clusterId()), DataDigest::plus)
                .tag();
    }

    static DataDigest digest(MemberPicture member) {
        JsonObject json = json(member);
        NOT_DATA.forEach(json::remove);
        return DataDigest.of(json.encode());
    }

    /** Returns the number of member fragments rendered so far. */
    long fragmentsRendered() {
        return fragments.renderCount();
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
        return member.value(ReservedKeys.HTTP).flatMap(HttpAddress::parse).map(HttpAddress::toString);
    }

    // The value is untrusted, and newer members may list versions that this one does not know.
    private static Optional<List<String>> protocolVersions(MemberPicture member) {
        return member.value(ReservedKeys.PROTOCOL)
                .filter(text -> text.matches("[0-9]{1,3}(,[0-9]{1,3}){0,9}"))
                .map(text -> Arrays.stream(text.split(",", -1))
                        .map(number -> "v" + number)
                        .toList());
    }
}
