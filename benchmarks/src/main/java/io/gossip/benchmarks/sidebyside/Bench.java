/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

/** {@code gossip bench}: one run of a whole node or cluster, one JSON line on standard output. */
public final class Bench {
    private static final String HELP = """
            gossip bench COMMAND [--name value]...
              serve    one node that knows --nodes members and owns --own-keys keys, and answers for --seconds; prints READY
                       --nodes 10 --version 0 --port 19000 --own-keys 2000 --keys-per-node 5 --value-len 20 --seconds 60
                       --client 127.0.0.1:P   the address of a client that is trusted as a seed node is
              cluster  --n members in one process: join, steady state, spread of a key, detection of a killed member
                       --n 10 --version 0 --interval 100 --initial INTERVAL --base 20000 --seconds 15 --settle 3
                       --join-timeout 60 --spread 20 --kills 5 --drop 0 (permille) --warm-up 0 (members)
                       --life-line 0 (1: as by default, and a killed member is known at once)
                       --newcomers 0 (that come later, one by one) --awaited 0 (writes that wait until all confirm)
              loss     cluster with --drop 250 --seconds 30 --spread 10 --kills 3
              news     --n members with all options untouched: common start cold and warm, rest, writes, awaited writes, newcomers,
                       SIGKILL of a process with and without life line, 10 and 25 % loss, ten writes a second by each member,
                       and 500 awaited writes in a row among four
                       --n 100 --base 20000 --warm-up N --settle 20 --seconds 10 --age 10 (seconds, of who is killed)
                       --loss-seconds 15 --burst-seconds 8
              member   one more member of such a cluster, until standard input ends: --number 1 --base 20000 --life-line 1
              sockets  --n sockets without an engine; with an --interval each asks three others, which answer
                       --n 100 --base 20000 --interval 0 --bytes 200 --settle 3 --seconds 15
              seal     --n members at rest, plain and sealed in turns: the median ratio of processor time in eight phases
                       --n 100 --base 20000 --interval 100 --seconds 2 (of a turn)
              bulk     a newcomer fetches one member's keys
                       --keys 10000 --value-len 100 --version 0 --interval 100 --base 20000 --timeout 90 --warm-up 0 (keys)
            --event-loops and --native (1 or 0) go with each. Everything on loopback. The names and defaults are those of the Rust chitchat-bench.
            """;

    private static final Set<String> EVERYWHERE = Set.of("version", "seconds", "native", "event-loops");
    private static final Set<String> SERVE =
            Set.of("nodes", "port", "own-keys", "keys-per-node", "value-len", "client");
    private static final Set<String> CLUSTER = Set.of(
            "n",
            "interval",
            "initial",
            "base",
            "settle",
            "join-timeout",
            "spread",
            "kills",
            "drop",
            "warm-up",
            "life-line",
            "newcomers",
            "awaited");
    private static final Set<String> NEWS =
            Set.of("n", "base", "warm-up", "settle", "age", "loss-seconds", "burst-seconds");
    private static final Set<String> MEMBER = Set.of("number", "base", "life-line");
    private static final Set<String> SOCKETS = Set.of("n", "base", "interval", "bytes", "settle");
    private static final Set<String> SEAL = Set.of("n", "base", "interval");
    private static final Set<String> BULK = Set.of("keys", "value-len", "interval", "base", "timeout", "warm-up");

    /** A hundred members tell of a hundred others: that would be measured, too. Kept, or its level would be forgotten. */
    private static final Logger LOGGER = Logger.getLogger("io.gossip");

    private Bench() {}

    /**
     * Runs one command.
     *
     * @param args command and options
     */
    public static void main(String[] args) {
        LOGGER.setLevel(Level.WARNING);
        String command = args.length == 0 ? "" : args[0];
        try {
            run(command, args);
        } catch (IllegalArgumentException mistake) {
            System.err.println("bench: " + mistake.getMessage() + "; see: bench help");
            System.exit(2);
        } catch (Exception failure) {
            LOGGER.log(Level.SEVERE, "the run failed", failure);
            System.exit(1);
        }
        System.exit(0); // Vert.x threads that a run left behind are no reason to stay
    }

    private static void run(String command, String[] args) throws Exception {
        switch (command) {
            case "serve" -> ServeRun.run(options(args, SERVE));
            case "cluster" -> ClusterRun.run(options(args, CLUSTER), false);
            case "loss" -> ClusterRun.run(options(args, CLUSTER), true);
            case "news" -> new NewsRun(options(args, NEWS)).run();
            case "member" -> Victim.run(options(args, MEMBER));
            case "sockets" -> SocketsRun.run(options(args, SOCKETS));
            case "seal" -> SealRun.run(options(args, SEAL));
            case "bulk" -> BulkRun.run(options(args, BULK));
            case "help", "--help", "-h" -> System.out.print(HELP);
            default -> throw new IllegalArgumentException("there is no command '" + command + "'");
        }
    }

    private static Options options(String[] args, Set<String> ofCommand) {
        Set<String> known = new HashSet<>(EVERYWHERE);
        known.addAll(ofCommand);
        return Options.parse(Arrays.asList(args).subList(1, args.length), known);
    }
}
