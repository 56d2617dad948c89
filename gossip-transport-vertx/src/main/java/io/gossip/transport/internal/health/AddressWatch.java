/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.health;

import io.gossip.transport.internal.environment.Environment;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the machine no longer has a node's IP address. Sockets stay open when that happens, so the watch asks the
 * operating system: at the start, when a datagram cannot be sent, when the node's health is read, and then until the address
 * is back.
 *
 * <p>A restart helps only if the node chooses its own address, and another address of the same interface has taken over
 * the route. Otherwise, the cause may be one that hits all members, such as a failed switch or DHCP server. That leaves
 * the routes of other interfaces, and on some systems a link-local address.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class AddressWatch {
    /** The state of the machine with respect to the address. */
    public enum State {
        /** It has the address, or the address has never been its own, as behind NAT. */
        PRESENT,
        /** It has neither the address nor a replacement that a restart would use. */
        GONE,
        /** The same interface has another address instead, which a restart would use. */
        REPLACED
    }

    private static final long MIN_GAP_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Environment environment;
    private final InetAddress address;
    private final boolean isAutomatic;
    private final Logger logger;
    private Environment.@Nullable Pool thread;
    private boolean isClosed;
    private boolean isChecking;
    private long checkedNanos;
    private boolean wasPresent;
    private @Nullable String device; // confined to the checks, which never overlap
    private volatile State state = State.PRESENT;

    /** Creates a watch. {@code isAutomatic} says whether a restart would choose the address again. */
    public AddressWatch(Environment environment, InetAddress address, boolean isAutomatic, Logger logger) {
        this.environment = environment;
        this.address = address;
        this.isAutomatic = isAutomatic;
        this.logger = logger;
        this.checkedNanos = environment.nanoTime() - MIN_GAP_NANOS;
    }

    public InetAddress address() {
        return address;
    }

    /** {@return the result of the latest check} */
    public State state() {
        return state;
    }

    /** Starts a check on another thread, at most once a second. */
    public synchronized void check() {
        long now = environment.nanoTime();
        if (isClosed || isChecking || address.isLoopbackAddress() || now - checkedNanos < MIN_GAP_NANOS) {
            return;
        }
        checkedNanos = now;
        if (thread == null) {
            thread = environment.newPool("gossip-address-check", 1, 1);
        }
        thread.execute(this::ask);
        isChecking = true;
    }

    /** Like {@link #check}, but at most every 10 s, for readers that sample all the time. */
    public synchronized void refresh() {
        if (environment.nanoTime() - checkedNanos >= REFRESH_NANOS) {
            check();
        }
    }

    private void ask() {
        try {
            update(find());
        } finally {
            synchronized (this) {
                isChecking = false;
            }
        }
    }

    private State find() {
        if (environment.lacksAddress(address)) {
            return isReplaced() ? State.REPLACED : State.GONE;
        }
        if (device == null || state != State.PRESENT) {
            device = environment.interfaceOf(address).orElse(null);
        }
        return State.PRESENT;
    }

    private boolean isReplaced() {
        return isAutomatic
                && environment
                        .routes()
                        .sourceFor(address)
                        .filter(source -> !source.isLinkLocalAddress())
                        .flatMap(environment::interfaceOf)
                        .filter(name -> name.equals(device))
                        .isPresent();
    }

    private synchronized void update(State found) {
        wasPresent |= found == State.PRESENT;
        if (wasPresent && found != state) {
            state = found;
            logger.log(
                    found == State.PRESENT ? Level.INFO : Level.WARNING,
                    "The address " + address.getHostAddress() + " of this member "
                            + switch (found) {
                                case PRESENT -> "is back";
                                case GONE -> "is gone from the machine. Check the network interface";
                                case REPLACED -> "was replaced by another one. Restart the process";
                            });
        }
    }

    /** Ends the checks and their thread. */
    synchronized void close() {
        isClosed = true;
        if (thread != null) {
            thread.release();
        }
    }
}
