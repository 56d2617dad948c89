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
 * operating system: when a datagram cannot be sent, when a probe asks, and then until the address is back.
 *
 * <p>A restart helps only if another address has taken over the route. Otherwise, the cause may be one that hits all
 * members, such as a failed switch or DHCP server.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class AddressWatch {
    /** What the machine has. */
    public enum State {
        /** It has the address, or the address has never been its own, as behind NAT. */
        PRESENT,
        /** It has neither the address nor another one in its place. */
        GONE,
        /** It has another address instead. */
        REPLACED
    }

    private static final long MIN_GAP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Environment environment;
    private final InetAddress address;
    private final Logger logger;
    private Environment.@Nullable Pool thread;
    private boolean isClosed;
    private boolean isChecking;
    private long checkedNanos;
    private boolean wasPresent;
    private volatile State state = State.PRESENT;

    /** Creates a watch. {@code isLocal} says whether the machine is known to have had the address. */
    public AddressWatch(Environment environment, InetAddress address, boolean isLocal, Logger logger) {
        this.environment = environment;
        this.address = address;
        this.logger = logger;
        this.wasPresent = isLocal;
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

    private void ask() {
        try {
            update(
                    !environment.lacksAddress(address)
                            ? State.PRESENT
                            : environment.routes().sourceFor(address).isPresent() ? State.REPLACED : State.GONE);
        } finally {
            synchronized (this) {
                isChecking = false;
            }
        }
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
    public synchronized void close() {
        isClosed = true;
        if (thread != null) {
            thread.release();
        }
    }
}
