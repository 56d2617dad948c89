/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.wire.ProtocolVersion;
import java.util.Locale;

/**
 * The way in which a node chooses the {@link ProtocolVersion} of its SYNs. Responses use the version of the request.
 */
public enum ProtocolChoice {
    /** Always V0, which every member supports. */
    V0,

    /** Always V1. */
    V1,

    /**
     * The highest version that each peer supports. V2 is used if both sides announce it in
     * {@code gossip:protocol}.
     */
    AUTO,
    /** V2 with each peer that announces it, and V0 with the others. */
    V2;

    /** {@return the name in options and files: {@code v0}, {@code v1}, {@code v2} or {@code auto}} */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the choice that has the same name as a version. */
    public static ProtocolChoice always(ProtocolVersion version) {
        return switch (version) {
            case V0 -> V0;
            case V1 -> V1;
            case V2 -> V2;
        };
    }
}
