/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.wire.ProtocolVersion;
import java.util.Locale;

/** How a node decides in which {@link ProtocolVersion} it opens handshakes. Answers always come in that of the question. */
public enum ProtocolChoice {
    /** Always in V0, which every member can read. */
    V0,

    /** Always in V1. */
    V1,

    /** With each peer in the best version that it reads; V2 if both announce it in {@link ReservedKeys#PROTOCOL}. */
    AUTO,
    /** In V2 with each peer that announces it, in V0 with the others. */
    V2;

    /** {@return the choice's name in options and files: {@code v0}, {@code v1}, {@code v2}, {@code auto}} */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The choice that is named after a version. */
    public static ProtocolChoice always(ProtocolVersion version) {
        return switch (version) {
            case V0 -> V0;
            case V1 -> V1;
            case V2 -> V2;
        };
    }
}
