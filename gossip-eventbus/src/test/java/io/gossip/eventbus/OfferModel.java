/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.core.event.MemberState;
import io.gossip.core.internal.ownership.Rendezvous;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.index.StatesKey;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The offers of {@link RandomOffers} with one name, read from all keys of a snapshot, without any code of the index. */
final class OfferModel {
    /** An offer with the state that a reader sees, or {@code hidden}. */
    record Row(
            MemberPicture owner, ServiceProvider provider, Map<String, String> metadata, boolean isBus, String state) {
        String describe() {
            return provider + " " + metadata + " " + state;
        }
    }

    private final ClusterPicture picture;
    private final List<Row> rows = new ArrayList<>();

    OfferModel(ClusterPicture picture, String name) {
        this.picture = picture;
        for (MemberPicture member : picture.members()) {
            if (member.state() != MemberState.LEFT) {
                rows.addAll(read(member, name));
            }
        }
    }

    private List<Row> read(MemberPicture member, String name) {
        List<Row> own = new ArrayList<>();
        for (KeyMutation entry : member.entries(OfferKey.PREFIX + name + "/")) {
            member.value(entry.key()).filter(value -> value.startsWith("{")).ifPresent(value -> {
                JsonObject json = new JsonObject(value);
                own.add(
                        json.isEmpty()
                                ? row(
                                        member,
                                        plain(name, "bus@" + member.identity().gossipAddress()),
                                        json,
                                        "ready")
                                : row(member, ServiceInfo.fromJson(json), json, "ready"));
            });
        }
        member.value(ServiceInfo.KEY)
                .flatMap(ServiceInfo::parse)
                .filter(service -> service.type().equals(name))
                .filter(service ->
                        own.stream().noneMatch(row -> row.provider().host().equals(service.host())))
                .ifPresent(service -> own.add(0, row(member, service, new JsonObject(), "ready")));
        JsonObject states = new JsonObject(member.value(StatesKey.KEY).orElse("{}"));
        for (String id : states.fieldNames()) {
            if (id.startsWith(name + "/") && member.value(OfferKey.PREFIX + id).isEmpty()) {
                ServiceInfo service = plain(name, "127.0.0.1:" + id.substring(name.length() + 1));
                own.add(row(
                        member,
                        service,
                        new JsonObject(),
                        states.getJsonObject(id).getString("state")));
            }
        }
        return own;
    }

    private static ServiceInfo plain(String name, String host) {
        return new ServiceInfo(name, false, 0, host);
    }

    private Row row(MemberPicture member, ServiceInfo service, JsonObject json, String published) {
        boolean hasKeys = picture.requiredKeys().stream()
                .allMatch(key -> member.value(key).isPresent());
        String state = published.equals("ready") && !hasKeys ? "starting" : published;
        boolean isInUse = state.equals("ready") || state.equals("failing");
        if (!member.isLive()) {
            boolean isLatest = picture.member(member.identity().nodeId())
                    .orElseThrow()
                    .identity()
                    .equals(member.identity());
            state = isInUse && isLatest ? "dead" : "hidden";
        } else if (isInUse && member.isOverdue()) {
            state = "dead";
        } else if (state.equals("ready") && (member.isPaused() || json.getBoolean("busy", false))) {
            state = "paused";
        }
        Map<String, String> metadata = json.containsKey("metadata")
                ? Map.of("version", json.getJsonObject("metadata").getString("version"))
                : Map.of();
        return new Row(
                member,
                new ServiceProvider(member.identity(), service),
                metadata,
                service.host().startsWith("bus@"),
                state);
    }

    /** {@return the offers that operators see} */
    List<Row> shown() {
        List<Row> visible =
                rows.stream().filter(row -> !row.state().equals("hidden")).toList();
        return visible.stream()
                .filter(row -> !row.state().equals("dead")
                        || visible.stream()
                                .noneMatch(other -> !other.state().equals("dead")
                                        && other.provider()
                                                .host()
                                                .equals(row.provider().host())))
                .toList();
    }

    /** {@return the providers, including those on the event bus} */
    List<Row> providers() {
        return rows.stream()
                .filter(row -> row.state().equals("ready") || row.state().equals("paused"))
                .toList();
    }

    List<Row> servers(Predicate<Row> filter) {
        return providers().stream().filter(row -> !row.isBus()).filter(filter).toList();
    }

    List<ServiceProvider> owners(Predicate<Row> filter, String key, int count) {
        List<Row> firstOfEachMember = servers(filter).stream()
                .collect(Collectors.groupingBy(row -> row.owner().identity(), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(ofMember -> ofMember.get(0))
                .toList();
        return Rendezvous.of(firstOfEachMember, row -> row.owner().identity().nodeId())
                .owners(Rendezvous.hash(key), count, row -> row.owner().zone())
                .stream()
                .map(Row::provider)
                .toList();
    }
}
