/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.node;

import io.gossip.transport.internal.peer.PeerChannel;
import io.gossip.transport.lifeline.Mail;
import java.lang.invoke.MethodHandles;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Creates the deprecated {@link Mail} facade. A public constructor would put {@link PeerChannel} into the API, so the
 * facade registers its private one here when it is initialized. Thread-safe.
 */
@SuppressWarnings("deprecation")
public final class MailFactory {
    private static volatile @Nullable Function<PeerChannel, Mail> constructor;

    private MailFactory() {}

    /** Registers the constructor. Only {@link Mail} calls this method. */
    public static void install(Function<PeerChannel, Mail> value) {
        constructor = value;
    }

    /** Returns a facade over the channel. */
    public static Mail wrap(PeerChannel channel) {
        try {
            MethodHandles.lookup().ensureInitialized(Mail.class);
        } catch (IllegalAccessException e) {
            throw new AssertionError("Mail is public", e);
        }
        return Objects.requireNonNull(constructor).apply(channel);
    }
}
