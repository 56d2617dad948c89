/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import io.gossip.consistent.internal.message.Ballot;
import io.gossip.consistent.internal.message.Founders;
import io.gossip.consistent.internal.message.Message;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Has more than half of the members that the first start has agree on the founders of one group. Two such majorities share
 * a member, so those members never bootstrap two groups. {@link BootstrapGate} guards against members that replace them.
 *
 * <p><b>Source:</b> Lamport, <i>Paxos Made Simple</i>, 2001, §2: each member is proposer and acceptor of a single value. Confined.
 */
final class Founding {
    private final String self;
    private final int majority;
    private final int voters;
    private final Placement placement;
    private final BiConsumer<String, Message> sender;

    private Ballot promised = Ballot.NONE;
    private Ballot accepted = Ballot.NONE;
    private @Nullable Founders acceptedFounders;

    private Ballot own = Ballot.NONE;
    private Ballot latest = Ballot.NONE;
    private @Nullable Founders proposal;
    private Set<String> present = Set.of();
    private final TreeSet<String> promisers = new TreeSet<>();
    private final Set<String> agreeing = new HashSet<>();

    /** {@code sender} reaches this member as well. */
    Founding(String self, int expectedMembers, int voters, Placement placement, BiConsumer<String, Message> sender) {
        this.placement = placement;
        this.self = self;
        this.majority = expectedMembers / 2 + 1;
        this.voters = voters;
        this.sender = sender;
    }

    /** {@return whether few attempts were made} The first often comes before the others know where to answer. */
    boolean isYoung() {
        return Math.max(promised.round(), own.round()) < 2;
    }

    /** Begins anew, if enough members are there; {@code group} is a name that nobody else can have chosen. */
    void attempt(Set<String> members, String group) {
        if (members.size() < majority) {
            return;
        }
        own = new Ballot(Math.max(promised.round(), own.round()) + 1, self);
        latest = Ballot.NONE;
        proposal = new Founders(group, List.of());
        present = new TreeSet<>(members);
        promisers.clear();
        agreeing.clear();
        Ballot ballot = own;
        List.copyOf(members).forEach(member -> sender.accept(member, new Message.Prepare(ballot)));
    }

    void prepare(String from, Message.Prepare prepare) {
        if (prepare.ballot().compareTo(promised) > 0) {
            promised = prepare.ballot();
            sender.accept(from, new Message.Promise(promised, accepted, acceptedFounders));
        }
    }

    void promise(String from, Message.Promise promise) {
        Founders current = proposal;
        if (current == null || !promise.ballot().equals(own) || promisers.size() >= majority) {
            return;
        }
        Founders earlier = promise.founders();
        if (earlier != null && promise.accepted().compareTo(latest) > 0) {
            latest = promise.accepted();
            current = earlier; // may have been chosen already
        }
        promisers.add(from);
        if (current.members().isEmpty() && promisers.size() >= majority) {
            current = new Founders(current.group(), firstVoters());
        }
        proposal = current;
        if (promisers.size() >= majority) {
            Message propose = new Message.Propose(own, current);
            List.copyOf(promisers).forEach(member -> sender.accept(member, propose));
        }
    }

    /**
     * A quorum of the first voters has just responded. The others need only be live: they cost nothing if they never respond, and they
     * may be in zones from which no response has arrived yet.
     */
    private List<String> firstVoters() {
        List<String> candidates = new ArrayList<>(promisers);
        present.stream().filter(member -> !promisers.contains(member)).forEach(candidates::add);
        int count = Math.min(voters, Math.min(candidates.size(), 2 * promisers.size() - 1));
        List<String> chosen = new ArrayList<>();
        while (chosen.size() < count) {
            chosen.add(placement
                    .best(chosen, chosen.size() <= count / 2 ? promisers : candidates)
                    .get(0));
        }
        return chosen.stream().sorted().toList();
    }

    void propose(String from, Message.Propose propose) {
        if (propose.ballot().compareTo(promised) >= 0) {
            promised = propose.ballot();
            accepted = propose.ballot();
            acceptedFounders = propose.founders();
            sender.accept(from, new Message.Agree(accepted));
        }
    }

    /** {@return the founders, when enough agree; null before and after} */
    @Nullable
    Founders agree(String from, Message.Agree agree) {
        boolean isNews = agree.ballot().equals(own) && agreeing.add(from);
        return isNews && agreeing.size() == majority ? proposal : null;
    }
}
