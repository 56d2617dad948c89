/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.core.engine.ProtocolChoice;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Trait;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.QuorumRecovery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Turns the traits of a scenario into the options of its members. */
final class MemberSettings {
    private static final long MIB = 1 << 20;
    private static final long SHORT_TOMBSTONE_MILLIS = 5_000;
    private static final List<ProtocolChoice> PROTOCOLS = List.of(ProtocolChoice.values());

    private MemberSettings() {}

    /** @param start counts the starts of all members, from 1 */
    static GossipNodeOptions apply(Scenario scenario, int member, long start, GossipNodeOptions shared) {
        GossipNodeOptions options = new GossipNodeOptions(shared).setLiteMember(Scenario.isWorker(member));
        tolerance(scenario, start).applyTo(options);
        for (Trait trait : scenario.traits()) {
            options = switch (trait) {
                case ORDINARY, LATE_SPARES, ROLLING_REPAIR, FULL_WORKLOAD, VERTICLES, NO_MANAGER -> options;
                case SECRET -> options.setSecretFile(Secret.FILE);
                case ZONES -> options.setZone("zone-" + member % 3);
                case FIXED_IDS ->
                    options.setNodeId("member-" + member).setGeneration(hasWrongClocks(scenario) ? start : null);
                case SHORT_LEASE -> options.setLockLease(Trait.SHORTEST_LEASE);
                case SMALL_DATAGRAMS -> options.setMaxDatagramBytes(1_232);
                case MIXED_PROTOCOLS -> options.setProtocolVersion(PROTOCOLS.get(member % PROTOCOLS.size()));
                case SPARSE_GOSSIP -> options.setFanout(2).setPushPauseMillis(50);
                case NO_LIFE_LINE -> options.setLifeLine(false);
                case SMALL_LIMITS ->
                    options.setMaxMapBytes(smallLimit(member)).setMaxConsistentBytes(smallLimit(member));
                case DISKS -> member == 0 ? options : options.setConsistentDataDir("/data");
                case NO_TOLERANCE, NO_WAITS, MIXED_TOLERANCE -> options; // applied above
                case SHORT_TOMBSTONES -> options.setTombstoneGraceMillis(SHORT_TOMBSTONE_MILLIS);
                case OLD -> options.setMaxMembers(Past.MAX_MEMBERS);
                case AVAILABLE_RECOVERY -> options.setQuorumRecovery(QuorumRecovery.AVAILABLE);
            };
        }
        return options;
    }

    private static Tolerance tolerance(Scenario scenario, long start) {
        boolean isUpdated = start % 2 == 1;
        if (isUpdated && scenario.has(Trait.MIXED_TOLERANCE)) {
            return Tolerance.FULL;
        }
        if (scenario.has(Trait.NO_WAITS) && (isUpdated || !scenario.has(Trait.NO_TOLERANCE))) {
            return Tolerance.NO_WAITS;
        }
        return scenario.has(Trait.NO_TOLERANCE) ? Tolerance.NONE : Tolerance.FULL;
    }

    /** {@return a member's limit for each kind of map, with {@link Trait#SMALL_LIMITS}}  */
    static long smallLimit(int member) {
        return 3 * MIB + member % 3 * MIB / 2;
    }

    /** The manual asks for an explicit generation if the clock can go back between two starts. */
    static boolean hasWrongClocks(Scenario scenario) {
        return scenario.steps().stream().anyMatch(step -> step.action() == Action.JUMP_CLOCK);
    }

    /** A secret can only be given as a file, which is written when the first scenario needs it. */
    private static final class Secret {
        static final String FILE = write();

        private static String write() {
            try {
                Path file = Files.createTempFile("gossip-explorer", ".secret");
                file.toFile().deleteOnExit();
                return Files.writeString(file, "0123456789abcdef".repeat(4)).toString();
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot write a secret file into java.io.tmpdir", e);
            }
        }
    }
}
