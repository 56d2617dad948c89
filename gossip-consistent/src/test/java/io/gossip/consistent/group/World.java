/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

import io.gossip.consistent.message.Message;
import io.gossip.consistent.message.MessageCodec;
import io.gossip.transport.context.TimerHandle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Members of one cluster in virtual time: their clocks, their network, and what can happen to them. */
final class World {
    private static final long GOSSIP_MILLIS = 100;
    private static final long HEARD_MILLIS = 1_000;
    private static final long LONG_AGO = -TimeUnit.DAYS.toNanos(1);

    /** {@code owner} is null for what happens to the world itself. */
    private record Event(
            long atNanos, long number, @Nullable Machine owner, Runnable task) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int order = Long.compare(atNanos, other.atNanos);
            return order == 0 ? Long.compare(number, other.number) : order;
        }
    }

    final SplittableRandom random;
    private final GroupSettings settings;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Map<String, Machine> machines = new LinkedHashMap<>();
    private final Map<String, Integer> killedSides = new TreeMap<>();
    private final Map<String, Long> lastDelivery = new HashMap<>();
    final List<Throwable> bugs = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();
    private @Nullable BiConsumer<Machine, Message> sendObserver;
    private boolean isCut;
    private boolean isRejecting;
    private long maxLatencyNanos = 2_000_000;
    private long slowMillis;
    private String slowMachine = "";
    private long nowNanos = -5_000_000_000L; // as System.nanoTime may
    private long nextNumber;

    World(long randomSeed, GroupSettings settings) {
        this.random = new SplittableRandom(randomSeed);
        this.settings = settings;
        gossip();
    }

    /** One process. */
    final class Machine implements Environment {
        final String name;
        final GroupMember member;
        private final SplittableRandom own = random.split();
        private final long skewMillis = random.nextLong(-1_000, 1_000);
        private final Map<String, Long> heardNanos = new TreeMap<>();
        private final TreeSet<Long> timers = new TreeSet<>();
        private String published = "";
        private @Nullable Machine seed;
        private int side;
        private boolean isMuted;
        private long inboundDelayNanos;
        private long frozenUntilNanos = Long.MIN_VALUE;
        private boolean isKilled;
        /** When it was last frozen, and since when. */
        private long troubleNanos = LONG_AGO;

        private long troubleBeginNanos = LONG_AGO;

        Machine(String name) {
            this.name = name;
            this.member = new GroupMember(name, settings, this);
        }

        boolean isFrozen() {
            return nowNanos < frozenUntilNanos;
        }

        boolean isKilled() {
            return isKilled;
        }

        /** {@return whether it was frozen for so long, until now or until lately} */
        boolean wasFrozen(long millis) {
            return nowNanos - troubleNanos < TimeUnit.SECONDS.toNanos(2)
                    && troubleNanos - troubleBeginNanos > TimeUnit.MILLISECONDS.toNanos(millis);
        }

        private void noteTrouble() {
            if (isFrozen()) {
                if (nowNanos - troubleNanos > TimeUnit.MILLISECONDS.toNanos(3 * GOSSIP_MILLIS)) {
                    troubleBeginNanos = nowNanos;
                }
                troubleNanos = nowNanos;
            }
        }

        @Override
        public void send(String target, byte[] message) {
            if (sendObserver != null) {
                sendObserver.accept(this, Objects.requireNonNull(MessageCodec.read(message)));
            }
            Machine receiver = machines.get(target);
            if (receiver == null || receiver.side != side || isMuted) {
                return;
            }
            long latencyNanos = random.nextLong(50_000, maxLatencyNanos) + receiver.inboundDelayNanos;
            if (name.equals(slowMachine) || target.equals(slowMachine)) {
                latencyNanos += TimeUnit.MILLISECONDS.toNanos(random.nextLong(1 + slowMillis));
            }
            long atNanos = Math.max(
                    nowNanos + latencyNanos, lastDelivery.getOrDefault(name + ">" + target, Long.MIN_VALUE) + 1);
            lastDelivery.put(name + ">" + target, atNanos);
            events.add(new Event(atNanos, nextNumber++, receiver, () -> {
                if (receiver.side == side) {
                    receiver.member.received(name, message);
                }
            }));
        }

        @Override
        public void publish(String text) {
            published = text;
        }

        @Override
        public TimerHandle setTimer(long delayMillis, Runnable task) {
            long timer = nextNumber++;
            timers.add(timer);
            events.add(new Event(nowNanos + TimeUnit.MILLISECONDS.toNanos(delayMillis), timer, this, () -> {
                if (timers.remove(timer)) {
                    task.run();
                }
            }));
            return () -> timers.remove(timer);
        }

        @Override
        public long nanoTime() {
            return nowNanos;
        }

        @Override
        public long wallMillis() {
            return 1_800_000_000_000L + skewMillis + TimeUnit.NANOSECONDS.toMillis(nowNanos);
        }

        @Override
        public RandomGenerator random() {
            return own;
        }

        @Override
        public void failed(Throwable bug) {
            bugs.add(bug);
        }

        void seed(Machine machine) {
            seed = machine;
        }

        @Override
        public @Nullable String bootstrapObstacle() {
            return seed == null || heardNanos.containsKey(seed.name) ? null : "seed " + seed.name + " is silent";
        }

        @Override
        public void warn(String message) {
            warnings.add(message);
        }

        private void listen() {
            machines.values().stream()
                    .filter(other -> other != this && other.side == side && !other.isFrozen())
                    .forEach(other -> heardNanos.put(other.name, nowNanos));
            Map<String, String> live = new TreeMap<>();
            heardNanos.forEach((other, heard) -> {
                Machine known = machines.get(other);
                if (known != null && nowNanos - heard < TimeUnit.MILLISECONDS.toNanos(HEARD_MILLIS)) {
                    live.put(other, known.published);
                }
            });
            TreeSet<String> gone = new TreeSet<>();
            killedSides.forEach((killed, itsSide) -> {
                if (!isCut || itsSide == side) {
                    gone.add(killed);
                }
            });
            if (isRejecting) {
                machines.values().stream().filter(other -> other.side != side).forEach(other -> {
                    live.remove(other.name);
                    gone.add(other.name);
                });
            }
            member.look(live, gone);
        }
    }

    Machine start(String name) {
        Machine machine = new Machine(name);
        machines.put(name, machine);
        machine.member.start();
        return machine;
    }

    void kill(Machine machine) {
        machine.isKilled = true;
        machine.timers.clear();
        machines.remove(machine.name);
        killedSides.put(machine.name, machine.side);
    }

    void freeze(Machine machine, long millis) {
        machine.frozenUntilNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Each machine on a random side of two. */
    void cut() {
        isCut = true;
        machines.values().forEach(machine -> machine.side = random.nextInt(2));
    }

    /** These on one side, all others on the other. */
    void cut(List<Machine> apart) {
        isCut = true;
        machines.values().forEach(machine -> machine.side = apart.contains(machine) ? 1 : 0);
    }

    /** A partition that refuses connections, so that each side takes the other for gone. */
    void cutAndReject(List<Machine> apart) {
        cut(apart);
        isRejecting = true;
    }

    /** A one-way partition: the machine still receives. */
    void dropMessagesFrom(Machine machine) {
        machine.isMuted = true;
    }

    void delayMessagesTo(Machine machine, long millis) {
        machine.inboundDelayNanos = TimeUnit.MILLISECONDS.toNanos(millis);
    }

    void heal() {
        isRejecting = false;
        isCut = false;
        machines.values().forEach(machine -> machine.side = 0);
    }

    /** Has messages from and to one machine take longer; 0 for no longer. */
    void slow(Machine machine, long millis) {
        slowMachine = machine.name;
        slowMillis = millis;
    }

    List<Machine> machines() {
        return List.copyOf(machines.values());
    }

    void limitLatency(long nanos) {
        maxLatencyNanos = nanos;
    }

    Machine leader() {
        return machines.values().stream()
                .filter(machine -> machine.name.equals(machine.member.view().leader()))
                .findFirst()
                .orElseThrow();
    }

    /** Shows each message and its sender to an observer, which can partition the network before the message leaves. */
    void beforeSend(BiConsumer<Machine, Message> observer) {
        sendObserver = observer;
    }

    /** Runs until a condition holds, and fails if it does not within the timeout. */
    void runUntil(BooleanSupplier condition, long timeoutMillis) {
        for (long millis = 0; !condition.getAsBoolean(); millis++) {
            if (millis == timeoutMillis) {
                throw new AssertionError("The condition did not hold within " + timeoutMillis + " ms");
            }
            run(1);
        }
    }

    boolean isCut() {
        return isCut;
    }

    void later(long millis, Runnable task) {
        events.add(new Event(nowNanos + TimeUnit.MILLISECONDS.toNanos(millis), nextNumber++, null, task));
    }

    private void gossip() {
        later(GOSSIP_MILLIS, this::gossip);
        for (Machine machine : machines()) {
            machine.noteTrouble();
            if (!machine.isFrozen()) {
                machine.listen();
            }
        }
    }

    void run(long millis) {
        long untilNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(millis);
        while (!events.isEmpty() && events.peek().atNanos <= untilNanos) {
            Event event = events.poll();
            nowNanos = Math.max(nowNanos, event.atNanos);
            Machine owner = event.owner;
            if (owner != null && owner.isKilled) {
                continue;
            }
            if (owner != null && owner.isFrozen()) {
                events.add(new Event(owner.frozenUntilNanos, event.number, owner, event.task));
            } else {
                event.task.run();
            }
        }
        nowNanos = untilNanos;
    }
}
