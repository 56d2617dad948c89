/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import io.gossip.junit.internal.vertx.SimulationThread;
import io.gossip.junit.internal.vertx.VirtualProcess;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records what each simulated process prints, until it is closed. Other output passes through. */
final class Console implements AutoCloseable {
    private final PrintStream realOut = System.out;
    private final PrintStream realErr = System.err;
    private final Map<String, ByteArrayOutputStream> out = new TreeMap<>();
    private final Map<String, ByteArrayOutputStream> err = new TreeMap<>();

    Console() {
        System.setOut(recording(out, realOut, false));
        // A block may call System.exit after it has printed the cause.
        System.setErr(recording(err, realErr, true));
    }

    private static PrintStream recording(
            Map<String, ByteArrayOutputStream> byProcess, PrintStream real, boolean echoes) {
        OutputStream sorter = new OutputStream() {
            @Override
            public void write(int value) {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                VirtualProcess process = SimulationThread.currentProcess();
                if (process == null) {
                    real.write(bytes, offset, length);
                } else if (!process.hasEnded()) {
                    if (echoes) {
                        real.write(bytes, offset, length);
                    }
                    byProcess
                            .computeIfAbsent(process.name(), name -> new ByteArrayOutputStream())
                            .write(bytes, offset, length);
                }
            }
        };
        return new PrintStream(sorter, true, StandardCharsets.UTF_8);
    }

    List<String> out(String process) {
        return out.getOrDefault(process, new ByteArrayOutputStream())
                .toString(StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    /** {@return the error output of each process that has any} The notices of the JVM and SLF4J do not count. */
    List<String> failures(List<String> allowed) {
        return err.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue().toString(StandardCharsets.UTF_8))
                .filter(text -> text.lines()
                        .filter(line -> allowed.stream().noneMatch(line::contains))
                        .anyMatch(line -> !line.matches("(\\S+: )?(WARNING|SLF4J).*")))
                .toList();
    }

    @Override
    public void close() {
        System.setOut(realOut);
        System.setErr(realErr);
    }
}
