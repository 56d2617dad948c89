/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Copy;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.internal.table.Pause;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.MemberPicture;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the manual says that readers see, computed from the engine and the member table without the publications or the index of providers. */
final class Truth {
    static final String REQUIRED_KEY = "warm";
    private static final String OFFERS = "gossip:service/";
    private static final long SILENCE_NANOS = Duration.ofMinutes(1).toNanos();

    /** An offer in the keys of a member. */
    record Provider(NodeIdentity member, String name, String address, String version, boolean isPaused) {
        /** An empty name or version selects all. */
        boolean matches(String service, String selected) {
            return (service.isEmpty() || service.equals(name)) && (selected.isEmpty() || selected.equals(version));
        }
    }

    final ClusterPicture picture;
    private final MemberTable table;
    private final List<Provider> ready = new ArrayList<>();
    private final List<Provider> silent = new ArrayList<>();

    Truth(ClusterPicture picture, MemberTable table, long nowNanos) {
        this.picture = picture;
        this.table = table;
        for (MemberPicture member : picture.members()) {
            Member row = table.find(member.identity());
            if (row == null) {
                continue;
            }
            if (row.isLive()) {
                if (member.value(REQUIRED_KEY).isPresent()) {
                    ready.addAll(offers(member));
                }
            } else if (row.wasEverLive()
                    && !row.isProbablyGone()
                    && nowNanos - row.changedAtNanos() < SILENCE_NANOS
                    && member.value(REQUIRED_KEY).isPresent()) {
                silent.addAll(offers(member));
            }
        }
    }

    private List<Provider> offers(MemberPicture member) {
        return Stream.concat(member.entries(OFFERS).stream().map(entry -> entry.key()), Stream.of("service"))
                .filter(key -> !key.endsWith("/bus")) // a consumer is in no list of servers
                .flatMap(key -> member.value(key).stream())
                .map(JsonObject::new)
                .map(json -> new Provider(
                        member.identity(),
                        json.getString("type"),
                        json.getString("host"),
                        version(json),
                        isPaused(member.identity())))
                .toList();
    }

    static String version(JsonObject offer) {
        return offer.getJsonObject("metadata", new JsonObject()).getString("version", "");
    }

    List<Provider> providers(String name, String version) {
        return ready.stream()
                .filter(provider -> provider.matches(name, version))
                .toList();
    }

    /** {@return the providers, or else the offers of members that fell silent in the last minute} */
    List<Provider> providersOrSilent(String name, String version) {
        List<Provider> providers = providers(name, version);
        return providers.isEmpty()
                ? silent.stream()
                        .filter(provider -> provider.matches(name, version))
                        .toList()
                : providers;
    }

    static List<Provider> preferred(List<Provider> providers) {
        List<Provider> running =
                providers.stream().filter(provider -> !provider.isPaused()).toList();
        return running.isEmpty() ? providers : running;
    }

    boolean isPaused(NodeIdentity member) {
        return pause(member) != Pause.NONE;
    }

    boolean isOverdue(NodeIdentity member) {
        return pause(member) == Pause.LONG;
    }

    private Pause pause(NodeIdentity member) {
        Member row = table.find(member);
        return row == null ? Pause.NONE : row.pause();
    }

    Stream<NodeIdentity> live() {
        return table.members().stream().filter(Member::isLive).map(Member::identity);
    }

    Copy copy(NodeIdentity member) {
        return table.copy(member);
    }

    Set<NodeIdentity> refilling() {
        return table.members().stream()
                .filter(member -> member.copy().isRefilling())
                .map(Member::identity)
                .collect(Collectors.toSet());
    }

    /** {@return how two sets of rows differ; null if they are equal} */
    static @Nullable String difference(Set<?> actual, Set<?> expected) {
        return actual.equals(expected)
                ? null
                : "has " + surplus(actual, expected) + " instead of " + surplus(expected, actual);
    }

    private static List<String> surplus(Set<?> rows, Set<?> others) {
        return rows.stream()
                .filter(row -> !others.contains(row))
                .map(row -> String.format(Locale.ROOT, "%.200s", row))
                .sorted()
                .limit(3)
                .toList();
    }
}
