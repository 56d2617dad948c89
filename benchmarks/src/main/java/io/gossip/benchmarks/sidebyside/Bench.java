/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The {@code gossip bench} command, which runs one benchmark of a node or cluster and prints one JSON line. */
public final class Bench {
    private static final String HELP = """
            Usage: gossip bench COMMAND [--name value]...

            Runs one benchmark on the loopback and prints a JSON line. Options are shown with their defaults.

              serve    One node that knows --nodes members, owns --own-keys keys and responds for --seconds. Prints READY.
                       --nodes 10 --version 0 --port 19000 --own-keys 2000 --keys-per-node 5 --value-len 20 --seconds 60
                       --client 127.0.0.1:PORT (a client that is trusted like a seed node)
              cluster  --n members in one process: joining, idle cost, propagation of a write, and failure detection.
                       --n 10 --version 0 --interval 100 --initial INTERVAL --base 20000 --seconds 15 --settle 3
                       --join-timeout 60 --spread 20 (writes) --kills 5 --drop 0 (per mille) --warm-up 0 (members)
                       --life-line 0 (1 enables TCP liveness connections, which detect a kill at once)
                       --newcomers 0 (members that join later) --awaited 0 (writes that wait for all members)
              loss     The same as cluster, with --drop 250 --seconds 30 --spread 10 --kills 3.
              news     --n members with default options: cold and warm start, idle cost, writes, awaited writes, late joins,
                       SIGKILL with and without the life line, 10 and 25 % packet loss, ten writes per member and second,
                       and 500 consecutive awaited writes among four members.
                       --n 100 --base 20000 --warm-up N --settle 20 --seconds 10 --age 10 (seconds before the kill)
                       --loss-seconds 15 --burst-seconds 8
              member   One more member of such a cluster, which runs until standard input ends.
                       --number 1 --base 20000 --life-line 1
              burst    --n members with default options. Prints READY. For each byte of standard input, each member writes
                       ten times a second for --seconds.
                       --n 100 --base 20000 --seconds 4
              rollout  --n members with default options are all replaced within --seconds, after a rollout that warms the JVM up.
                       --n 100 --base 20000 --seconds 60 --settle 15
              sockets  --n sockets without an engine. With an --interval, each sends requests to three others.
                       --n 100 --base 20000 --interval 0 --bytes 200 --settle 3 --seconds 15
              seal     --n idle members that alternate between plaintext and encryption: the median CPU ratio of eight phases.
                       --n 100 --base 20000 --interval 100 --seconds 2 (per turn)
              bulk     A new member receives the keys of one other member.
                       --keys 10000 --value-len 100 --version 0 --interval 100 --base 20000 --timeout 90 --warm-up 0 (keys)

            Every command also accepts --event-loops 2 and --native 1. Names and defaults match those of the Rust chitchat-bench.
            """;

    private static final Set<String> COMMON = Set.of("version", "seconds", "native", "event-loops");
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
    private static final Set<String> BURST = Set.of("n", "base");
    private static final Set<String> ROLLOUT = Set.of("n", "base", "settle");
    private static final Set<String> SOCKETS = Set.of("n", "base", "interval", "bytes", "settle");
    private static final Set<String> SEAL = Set.of("n", "base", "interval");
    private static final Set<String> BULK = Set.of("keys", "value-len", "interval", "base", "timeout", "warm-up");

    /**
     * Its level is raised so that logging by a hundred members is not measured. The strong reference preserves the
     * level.
     */
    private static final Logger LOGGER = Logger.getLogger("io.gossip");

    private Bench() {}

    /**
     * Runs one command.
     *
     * @param args the command and its options
     */
    public static void main(String[] args) {
        LOGGER.setLevel(Level.WARNING);
        String command = args.length == 0 ? "" : args[0];
        try {
            run(command, args);
        } catch (IllegalArgumentException mistake) {
            System.err.println("bench: " + mistake.getMessage() + ". Run: gossip bench help");
            System.exit(2);
        } catch (Exception failure) {
            LOGGER.log(Level.SEVERE, "The benchmark failed", failure);
            System.exit(1);
        }
        System.exit(0); // Vert.x threads may still be running.
    }

    private static void run(String command, String[] args) throws Exception {
        switch (command) {
            case "serve" -> ServeRun.run(options(args, SERVE));
            case "cluster" -> ClusterRun.run(options(args, CLUSTER), false);
            case "loss" -> ClusterRun.run(options(args, CLUSTER), true);
            case "news" -> new PropagationRun(options(args, NEWS)).run();
            case "member" -> VictimProcess.run(options(args, MEMBER));
            case "burst" -> BurstRun.run(options(args, BURST));
            case "rollout" -> new RolloutRun(options(args, ROLLOUT)).run();
            case "sockets" -> SocketsRun.run(options(args, SOCKETS));
            case "seal" -> EncryptionRun.run(options(args, SEAL));
            case "bulk" -> CatchUpRun.run(options(args, BULK));
            case "help", "--help", "-h" -> System.out.print(HELP);
            default -> throw new IllegalArgumentException("unknown command '" + command + "'");
        }
    }

    private static BenchOptions options(String[] args, Set<String> ofCommand) {
        Set<String> known = new HashSet<>(COMMON);
        known.addAll(ofCommand);
        return BenchOptions.parse(Arrays.asList(args).subList(1, args.length), known);
    }
}
