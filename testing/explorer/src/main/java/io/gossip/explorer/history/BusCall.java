/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One request to the service on the event bus. */
public final class BusCall {
    /** The name of the service, and its address. */
    public static final String SERVICE = "stock";

    public static final long TIMEOUT_MILLIS = 5_000;

    public final Life caller;
    public final double sent;
    public final List<Life> handlers = new ArrayList<>();
    public double returned = History.NEVER;
    public @Nullable Throwable failure;

    public BusCall(Life caller, double sent) {
        this.caller = caller;
        this.sent = sent;
    }

    @Override
    public String toString() {
        return "The request of " + caller + " at " + History.format(sent) + ", handled by " + handlers + ",";
    }
}
