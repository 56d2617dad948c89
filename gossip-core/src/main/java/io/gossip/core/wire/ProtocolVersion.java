/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.wire;

import java.util.Arrays;
import java.util.stream.Collectors;

/** The protocol version in the header, which determines the encoding of the digest. */
public enum ProtocolVersion {
    /** Digests are uncompressed, and start with the number of entries. */
    V0(0),
    /** Digests are compressed block streams. */
    V1(1),
    /** Digests take two bytes per member that both sides know. This is an extension that chitchat cannot read. */
    V2(2);

    private final int code;

    ProtocolVersion(int code) {
        this.code = code;
    }

    /** {@return the version byte of the header, 0 to 2} */
    public int code() {
        return code;
    }

    /** {@return the comma-separated codes of all versions, as a member announces them in {@code gossip:protocol}} */
    public static String codes() {
        return Arrays.stream(values())
                .map(version -> Integer.toString(version.code))
                .collect(Collectors.joining(","));
    }
}
