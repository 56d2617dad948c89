/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.KeyEvent;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.MembersPublication;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A copy of the cluster state that is built from events alone. It records the events that cannot follow from the earlier ones. */
public final class Mirror {
    final Map<NodeIdentity, MemberState> states = new TreeMap<>();
    public final Map<NodeIdentity, Map<String, String>> keys = new TreeMap<>();
    public final List<String> violations = new ArrayList<>();
    private final TreeMap<Long, ClusterPublication> waiting = new TreeMap<>();
    private long sequence = -1;

    /** Starts before the first publication. */
    public Mirror fromStart() {
        return after(0);
    }

    /** Continues after the publication with a sequence number. */
    Mirror after(long last) {
        sequence = last;
        return this;
    }

    /** Takes a publication from a source that must neither skip nor repeat one. */
    void next(ClusterPublication publication) {
        require(
                publication.sequence() == sequence + 1,
                "publication " + publication.sequence() + " followed " + sequence);
        offer(publication);
    }

    /** {@return how this mirror is wrong; null if it is right} */
    @Nullable
    String difference(Mirror truth, Set<NodeIdentity> refilling) {
        if (!violations.isEmpty()) {
            return violations.get(0);
        }
        return agreesWith(truth, refilling) ? null : Truth.difference(rows(), truth.rows());
    }

    private Set<String> rows() {
        Set<String> rows = new TreeSet<>();
        states.forEach((member, state) -> rows.add(member + " " + state));
        keys.forEach((member, entries) -> entries.forEach((key, value) -> rows.add(member + " " + key + "=" + value)));
        return rows;
    }

    public Mirror load(ClusterPicture picture) {
        for (MemberPicture member : picture.members()) {
            states.put(member.identity(), member.state());
            keys.put(member.identity(), new HashMap<>());
            member.entries().forEach(entry -> change(member.identity(), KeyChange.of(entry)));
        }
        sequence = picture.sequence();
        drain();
        return this;
    }

    public void follow(ClusterView view) {
        load(view.current());
        view.onMembers(this::members);
        List.of("", "gossip:").forEach(prefix -> view.onKeys(prefix, event -> watched(prefix, event)));
    }

    /** A view reports only changes. */
    private void watched(String prefix, KeyEvent event) {
        String known = keys.getOrDefault(event.member(), Map.of()).get(prefix + event.key());
        require(
                !event.isSet() || !(event.value() + "@" + event.version()).equals(known),
                "the key " + event.key() + " of " + event.member() + " was reported twice");
        key(prefix, event);
    }

    public void offer(ClusterPublication publication) {
        waiting.put(publication.sequence(), publication);
        drain();
    }

    /** Returns whether this mirror equals the truth, apart from additional keys of the members that are being fetched again. */
    public boolean agreesWith(Mirror truth, Set<NodeIdentity> refilling) {
        return states.equals(truth.states)
                && truth.keys.entrySet().stream().allMatch(member -> {
                    Map<String, String> own = keys.getOrDefault(member.getKey(), Map.of());
                    return refilling.contains(member.getKey())
                            ? own.entrySet().containsAll(member.getValue().entrySet())
                            : own.equals(member.getValue());
                });
    }

    public List<NodeIdentity> live() {
        return states.keySet().stream()
                .filter(member -> states.get(member) == MemberState.LIVE)
                .toList();
    }

    private void drain() {
        waiting.headMap(sequence, true).clear();
        while (waiting.containsKey(sequence + 1)) {
            ClusterPublication next = waiting.remove(++sequence);
            if (next instanceof MembersPublication changed) {
                members(changed);
            } else if (next instanceof KeysPublication changed) {
                if (changed.reset()) {
                    keys.replace(changed.node(), new HashMap<>());
                }
                changed.changes().forEach(change -> change(changed.node(), change));
            }
        }
    }

    private void change(NodeIdentity member, KeyChange change) {
        key("", new KeyEvent(member, change.key(), change.value(), change.version(), change.kind()));
    }

    private void key(String prefix, KeyEvent event) {
        Map<String, String> known = keys.get(event.member());
        if (known == null) {
            violations.add("keys of the unlisted " + event.member());
        } else if (event.isSet()) {
            known.put(prefix + event.key(), event.value() + "@" + event.version());
        } else {
            known.remove(prefix + event.key());
        }
    }

    private void members(MembersPublication change) {
        for (NodeIdentity member : change.joined()) {
            require(states.put(member, MemberState.DEAD) == null, member + " joined twice");
            keys.put(member, new HashMap<>());
        }
        change.alive().forEach(member -> move(member, MemberState.LIVE));
        change.dead().forEach(member -> move(member, MemberState.DEAD));
        change.left().forEach(member -> move(member, MemberState.LEFT));
        for (NodeIdentity member : change.removed()) {
            MemberState was = states.remove(member);
            keys.remove(member);
            require(was != null && was != MemberState.LIVE, member + " was removed while " + was);
        }
        List<NodeIdentity> live = live();
        require(live.equals(change.liveNodes()), "other live members in " + change);
        require(
                live.stream().map(NodeIdentity::nodeId).distinct().count() == live.size(),
                "two live generations in " + live);
    }

    private void move(NodeIdentity member, MemberState to) {
        MemberState was = states.put(member, to);
        require(was != null && was != to, member + " went from " + was + " to " + to);
    }

    private void require(boolean holds, String violation) {
        if (!holds) {
            violations.add(violation);
        }
    }
}
