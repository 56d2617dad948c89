/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.group.RaftGroupNameFormat;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Accept;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Accepted;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Promise;
import io.gossip.consistent.internal.message.ConsistentDataMessage.StartReplica;
import io.gossip.consistent.internal.message.InitialRaftGroupConfiguration;
import io.gossip.consistent.internal.message.PaxosBallot;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Findings;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Breaks each rule of Paxos with a forged message. At first, a and b of three members have promised, and a has accepted its proposal. */
class BootstrapInvariantsTest {
    private static final PaxosBallot FIRST = new PaxosBallot(1, "a");
    private static final PaxosBallot SECOND = new PaxosBallot(2, "c");
    private static final InitialRaftGroupConfiguration VALUE = value(1);

    private final Findings findings = new Findings(() -> 0);
    private final Set<String> born = new HashSet<>();
    private final Set<String> lost = new HashSet<>();
    private final BootstrapInvariants invariants =
            new BootstrapInvariants(findings, born::contains, () -> Set.copyOf(lost));

    BootstrapInvariantsTest() {
        send("a", new Promise(FIRST, PaxosBallot.NONE, null));
        send("b", new Promise(FIRST, PaxosBallot.NONE, null));
        send("a", new Accept(FIRST, VALUE));
        send("a", new Accepted(FIRST));
    }

    private static InitialRaftGroupConfiguration value(long seed) {
        return new InitialRaftGroupConfiguration(
                RaftGroupNameFormat.create(0, new SplittableRandom(seed)), List.of("a", "b", "c"));
    }

    private void lose(InitialRaftGroupConfiguration value) {
        born.add(value.group());
        lost.add(value.group());
    }

    private void send(String sender, ConsistentDataMessage message) {
        invariants.sent(sender, 2, message);
    }

    private void assertBreaks(String sender, ConsistentDataMessage message) {
        List<String> violations = Objects.requireNonNull(findings.verdicts().get(Checker.BOOTSTRAP))
                .violations();
        assertThat(violations).isEmpty();
        send(sender, message);
        assertThat(violations).hasSize(1);
    }

    @Test
    void anAcceptorKeepsItsPromise() {
        send("b", new Promise(SECOND, PaxosBallot.NONE, null));
        assertBreaks("b", new Accepted(FIRST));
    }

    @Test
    void aPromiseNamesWhatWasAccepted() {
        assertBreaks("a", new Promise(SECOND, PaxosBallot.NONE, null));
    }

    @Test
    void aPromiseNamesTheValueOfARunningGroupAfterTheLossOfAnother() {
        born.add(VALUE.group());
        lose(value(3));
        assertBreaks("a", new Promise(SECOND, PaxosBallot.NONE, null));
    }

    /** The lost group is that of the value, or another beside which the value's group was never born. */
    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void aPromiseMayOmitOnlyAValueFromBeforeTheLossOfAGroup(long lostValue) {
        lose(value(lostValue));
        send("a", new Promise(SECOND, PaxosBallot.NONE, null));
        send("c", new Promise(SECOND, PaxosBallot.NONE, null));
        send("c", new Accept(SECOND, value(2)));
        send("a", new Accepted(SECOND));

        assertBreaks("a", new Promise(new PaxosBallot(3, "b"), PaxosBallot.NONE, null));
    }

    @Test
    void aProposalNeedsAMajorityOfPromises() {
        send("c", new Promise(SECOND, PaxosBallot.NONE, null));
        assertBreaks("c", new Accept(SECOND, VALUE));
    }

    @Test
    void aProposalAdoptsWhatMayHaveBeenChosen() {
        send("c", new Promise(SECOND, PaxosBallot.NONE, null));
        send("a", new Promise(SECOND, FIRST, VALUE));
        assertBreaks("c", new Accept(SECOND, value(2)));
    }

    @Test
    void aGroupBeginsOnlyWhenAMajorityHasAccepted() {
        assertBreaks("a", new StartReplica(VALUE, 0));
    }
}
