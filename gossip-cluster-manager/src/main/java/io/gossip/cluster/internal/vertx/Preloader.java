/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Loads the classes that a start needs on another core, ahead of the threads that use them.
 *
 * <p>Most of a member's start is the loading and verification of classes, one after the other. Each list names them in
 * the order of their first use, and {@code benchmarks/class-lists} writes it. The classes are linked but not
 * initialized, so none of their code runs, and a list that is outdated or missing only costs time. A list is loaded once
 * for each class loader, by a daemon thread that then ends.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class Preloader implements Runnable {
    /** The classes of every cluster manager, apart from those of an unclustered Vert.x instance. */
    public static final Preloader MEMBER = new Preloader("member.classes");

    /** The further classes of a member with consistent data. */
    public static final Preloader CONSISTENT = new Preloader("consistent.classes");

    private final String resource;
    private final AtomicBoolean isStarted = new AtomicBoolean();

    private Preloader(String resource) {
        this.resource = resource;
    }

    /** Starts to load the classes, unless that has been done or there is only one core. Never blocks. */
    public void start() {
        if (Runtime.getRuntime().availableProcessors() > 1 && !isStarted.getAndSet(true)) {
            Thread thread = new Thread(this, "gossip-preloader");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Like {@link #start}, unless {@link java.util.ServiceLoader} is creating the caller, which may never be used. */
    public void startUnlessDiscovered() {
        for (StackTraceElement frame : Thread.currentThread().getStackTrace()) {
            if (frame.getClassName().startsWith("java.util.ServiceLoader")) {
                return;
            }
        }
        start();
    }

    @Override
    public void run() {
        for (String name : names()) {
            load(name);
        }
    }

    /** {@return whether the class exists and could be linked} */
    static boolean load(String name) {
        try {
            // Reflection on its members is the only way to link a class without initializing it.
            Class<?> type = Class.forName(name, false, Preloader.class.getClassLoader());
            var unused = type.getConstructors();
            return true;
        } catch (ClassNotFoundException | LinkageError otherVersion) {
            return false;
        }
    }

    List<String> names() {
        List<String> names = new ArrayList<>();
        try (InputStream list = Preloader.class.getResourceAsStream(resource)) {
            String text = list == null ? "" : new String(list.readAllBytes(), UTF_8);
            for (String line : text.split("\n", -1)) {
                if (!line.isBlank() && !line.startsWith("#")) {
                    names.add(line.strip());
                }
            }
            return names;
        } catch (IOException unreadable) {
            return List.of(); // the classes are loaded when they are used
        }
    }
}
