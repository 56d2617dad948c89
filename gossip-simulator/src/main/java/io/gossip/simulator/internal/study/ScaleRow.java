/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.study;

import io.gossip.core.wire.ProtocolVersion;
import java.util.Locale;

/**
 * The cost and the latencies of one cluster in the scale study. A time is NaN if its event did not occur within the
 * run.
 *
 * @param members the cluster size
 * @param nodeIdBytes the length of the node ids
 * @param protocol the protocol version that started handshakes
 * @param digestBytes the size of the largest digest
 * @param partial whether most digests could not include all members
 * @param bytesPerSecond the traffic that an idle member sends
 * @param joinedSeconds the time from the last start until all members saw each other as live, in whole seconds
 * @param spreadSeconds the time from a write until all members had received it
 * @param detectedSeconds the time from a crash until half of the members had detected it
 * @param detectedByAllSeconds the time from a crash until all members had detected it
 * @param falseDeaths how often a running member was declared dead
 * @param cpuMillis the CPU time per member and virtual second, for engine and simulator together, in milliseconds
 */
public record ScaleRow(
        int members,
        int nodeIdBytes,
        ProtocolVersion protocol,
        int digestBytes,
        boolean partial,
        double bytesPerSecond,
        double joinedSeconds,
        double spreadSeconds,
        double detectedSeconds,
        double detectedByAllSeconds,
        long falseDeaths,
        double cpuMillis) {
    /** The header of the Markdown table. */
    public static final String HEAD = """
            | members | node id | version | digest | sent per member | all joined | write at all | death noticed by half / all \
            | false deaths | CPU per member |
            | --- | --- | --- | --- | --- | --- | --- | --- | --- | --- |
            """;

    /** {@return this row as a line of the Markdown table} */
    public String markdown() {
        return String.format(
                Locale.ROOT,
                "| %,d | %d B | %s | %,d B%s | %.1f kB/s | %.0f s | %.3f s | %.1f / %.1f s | %d | %.2f ms/s |%n",
                members,
                nodeIdBytes,
                protocol,
                digestBytes,
                partial ? ", partial" : "",
                bytesPerSecond / 1_000,
                joinedSeconds,
                spreadSeconds,
                detectedSeconds,
                detectedByAllSeconds,
                falseDeaths,
                cpuMillis);
    }

    /** {@return this row as a JSON object, with null in place of NaN} */
    public String json() {
        return String.format(
                Locale.ROOT,
                "{\"members\":%d,\"node_id_bytes\":%d,\"protocol\":\"%s\",\"digest_bytes\":%d,\"partial\":%b,"
                        + "\"bytes_per_member_second\":%s,\"joined_seconds\":%s,\"spread_seconds\":%s,"
                        + "\"detected_seconds\":%s,\"detected_by_all_seconds\":%s,\"false_deaths\":%d,"
                        + "\"cpu_millis_per_member_second\":%s}",
                members,
                nodeIdBytes,
                protocol,
                digestBytes,
                partial,
                number(bytesPerSecond),
                number(joinedSeconds),
                number(spreadSeconds),
                number(detectedSeconds),
                number(detectedByAllSeconds),
                falseDeaths,
                number(cpuMillis));
    }

    private static String number(double value) {
        return Double.isFinite(value) ? String.format(Locale.ROOT, "%.6g", value) : "null";
    }
}
