/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.gossip.core.event.MemberState;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.ServiceInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Describes a snapshot in one line of bounded length, for error messages. */
final class SnapshotSummaryFormatter {
    private static final int MAX_NAMES = 10;

    private SnapshotSummaryFormatter() {}

    /** Returns a summary such as {@code cluster 'shop' #42: 2 live (a storage/3, b), 1 dead (c)}. */
    static String brief(ClusterPicture picture) {
        List<String> parts = new ArrayList<>();
        for (MemberState state : MemberState.values()) {
            List<MemberPicture> members = picture.members().stream()
                    .filter(member -> member.state() == state)
                    .toList();
            if (!members.isEmpty()) {
                parts.add(members.size() + " " + state.name().toLowerCase(Locale.ROOT) + " (" + names(picture, members)
                        + ")");
            }
        }
        return "cluster '" + picture.clusterId() + "' #" + Long.toUnsignedString(picture.sequence()) + ": "
                + String.join(", ", parts);
    }

    private static String names(ClusterPicture picture, List<MemberPicture> members) {
        String names = members.stream()
                .limit(MAX_NAMES)
                .map(member -> name(picture, member))
                .collect(Collectors.joining(", "));
        return members.size() > MAX_NAMES ? names + ", and " + (members.size() - MAX_NAMES) + " more" : names;
    }

    private static String name(ClusterPicture picture, MemberPicture member) {
        String service = member.service().map(SnapshotSummaryFormatter::service).orElse("");
        String unready = member.isLive() && !picture.isReady(member) ? " not ready" : "";
        return member.identity().nodeId() + service + unready;
    }

    private static String service(ServiceInfo service) {
        return " " + service.type() + (service.sharded() ? "/" + Long.toUnsignedString(service.shard()) : "");
    }
}
