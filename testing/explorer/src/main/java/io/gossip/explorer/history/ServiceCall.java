/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One request through {@code ServiceRegistry.balancedClient}. */
public final class ServiceCall {
    public static final String SERVICE = "orders";
    public static final long TIMEOUT_MILLIS = 5_000;

    /** How a server treats a request. */
    public enum Treatment {
        HEALTHY,
        /** It takes seconds, but less than the timeout. */
        SLOW,
        /** It responds with status 503 at once. */
        FAILING,
        /** It never responds. */
        HANGING
    }

    public final Life caller;

    /** The version that its client selects; empty for all. */
    public final String version;

    public final double invoked;

    /** The addresses that the guide lets it choose from, by its member's view when it was invoked. */
    public List<String> candidates = List.of();

    public double sent = History.NEVER;
    public String address = "";

    /** Whether its member had that address as a provider when it was sent. */
    public boolean wasListed;

    /** Whether its member had that address only from an earlier process than the one at the other end. */
    public boolean wasForPredecessor;

    /** The candidates when its wait for a connection ended. */
    public List<String> lastCandidates = List.of();

    /** The process at the other end of its connection; null if it was not sent. */
    public @Nullable Life target;

    /** When that connection was opened. */
    public double connected = History.NEVER;

    /** The addresses of the servers that have handled it. */
    public final List<String> handlers = new ArrayList<>();

    /** Records how its handler treated it. */
    public Treatment treatment = Treatment.HEALTHY;

    /** How long a handler works on it. */
    public long workMillis;

    public double returned = History.NEVER;
    public @Nullable Throwable failure;

    public ServiceCall(Life caller, String version, double invoked) {
        this.caller = caller;
        this.version = version;
        this.invoked = invoked;
    }

    public boolean selects(Offering offer) {
        return offer.name.equals(SERVICE) && (version.isEmpty() || version.equals(offer.version));
    }

    /** {@return a value that is equal for the calls of one client} */
    public List<Object> client() {
        return List.of(caller, version);
    }

    /** {@return whether it gave its client a reason to prefer another provider} */
    public boolean hadTrouble() {
        return failure != null || treatment != Treatment.HEALTHY;
    }

    @Override
    public String toString() {
        return "the call of " + caller
                + (version.isEmpty() ? "" : " for version " + version) + " from "
                + History.format(invoked) + " to " + History.format(returned)
                + (target == null ? "" : ", sent to " + target + " at " + address + " at " + History.format(sent))
                + (failure == null ? "" : " (" + failure + ")");
    }
}
