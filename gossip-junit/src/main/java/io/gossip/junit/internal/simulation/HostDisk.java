/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import io.gossip.junit.Fault;
import io.gossip.junit.TestDisk;
import io.gossip.junit.internal.disk.FlushedFile;
import io.gossip.junit.internal.disk.Volume;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The disk of a {@link Host}: its faults, and its files as an operator sees them. */
public final class HostDisk implements TestDisk {
    private final Simulation simulation;
    private final Host host;
    private Volume volume;

    HostDisk(Simulation simulation, Host host) {
        this.simulation = simulation;
        this.host = host;
        this.volume = new Volume(simulation.random("disk " + host));
    }

    @Override
    public Fault slow(Duration latency) {
        if (latency.isNegative() || latency.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException(
                    "The latency of a disk must be between zero and one day, but is " + latency);
        }
        return simulation.begin("slow " + this + " by " + latency.toMillis() + " ms", volume.slow(latency.toNanos()));
    }

    @Override
    public Fault fill() {
        return simulation.begin("fill " + this, volume.fill());
    }

    @Override
    public Fault fail() {
        return simulation.begin("fail " + this, volume.fail());
    }

    @Override
    public void corrupt() {
        simulation.timeline().note("corrupt " + this);
        volume.corrupt(name -> true);
    }

    /** Changes one random byte in the files that have this name, in any directory. */
    public void corrupt(String fileName) {
        simulation.timeline().note("corrupt " + fileName + " on " + this);
        volume.corrupt(fileName::equals);
    }

    @Override
    public void wipe() {
        simulation.timeline().note("wipe " + this);
        volume.wipe();
    }

    /** Powers both hosts off, and exchanges their disks. The faults of a disk move with it. */
    public void moveTo(Host target) {
        simulation.timeline().note("move " + this + " to " + target);
        host.discard();
        target.discard();
        Volume moved = volume;
        volume = target.disk().volume;
        target.disk().volume = moved;
    }

    /** Replaces the files of another host with a copy of these, as the snapshot of a volume does. */
    public void copyTo(Host target) {
        simulation.timeline().note("copy " + this + " to " + target);
        target.disk().volume.wipe();
        snapshot().forEach(target.disk()::write);
    }

    /** {@return the contents of all files by their paths, after all operations that have been issued} */
    public Map<String, byte[]> snapshot() {
        Map<String, byte[]> files = new LinkedHashMap<>();
        volume.files(Long.MAX_VALUE).forEach(file -> files.put(file, read(file)));
        return files;
    }

    /** {@return the absolute paths of all files} */
    public List<String> files() {
        return volume.files(host.machine().nanoTime());
    }

    /** {@return the content of a file} */
    public byte[] read(String file) {
        return volume.read(Path.of(file));
    }

    /** {@return what a power cut would certainly leave of a file now; null if its name is not flushed} */
    public @Nullable FlushedFile flushed(Path file) {
        return volume.flushed(file, host.machine().nanoTime());
    }

    /** Creates or replaces a file durably, with its directories. */
    public void write(String file, byte[] content) {
        volume.write(Path.of(file), content);
    }

    /** Deletes a file or directory durably. */
    public void delete(String file) {
        volume.write(Path.of(file), null);
    }

    Volume volume() {
        return volume;
    }

    @Override
    public String toString() {
        return "the disk of " + host;
    }
}
