/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import java.lang.invoke.MethodHandles;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Creates the deprecated {@code Mail} facade over a {@link BestEffortPeerChannel}. A public constructor would put the channel into
 * the API, so the facade registers its private one here when it is initialized. Thread-safe.
 */
public final class DeprecatedPeerChannelAdapter {
    private static volatile @Nullable Function<BestEffortPeerChannel, ?> constructor;

    private DeprecatedPeerChannelAdapter() {}

    /** Registers the constructor of the facade. */
    public static void install(Function<BestEffortPeerChannel, ?> value) {
        constructor = value;
    }

    /** Wraps the channel. The caller names the facade's class, so that this package does not depend on it. */
    public static <T> T wrap(BestEffortPeerChannel channel, Class<T> facade) {
        try {
            MethodHandles.lookup().ensureInitialized(facade);
        } catch (IllegalAccessException e) {
            throw new AssertionError("cannot access " + facade.getName() + "; please report this bug", e);
        }
        return facade.cast(Objects.requireNonNull(constructor).apply(channel));
    }
}
