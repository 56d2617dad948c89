/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.wire;

import java.util.Arrays;
import java.util.stream.Collectors;

/** The version byte of a message; it decides how a digest is laid out. */
public enum ProtocolVersion {
    /** Digests are plain, with a count in front. */
    V0(0),
    /** Digests are compressed block streams. */
    V1(1),
    /** Digests take two bytes for a member that both sides know. The Rust reference does not read it. */
    V2(2);

    private final int code;

    ProtocolVersion(int code) {
        this.code = code;
    }

    /** {@return the version byte of the header, 0 to 2} */
    public int code() {
        return code;
    }

    /** {@return the codes of all versions with commas between them, as a member announces what it reads} */
    public static String codes() {
        return Arrays.stream(values())
                .map(version -> Integer.toString(version.code))
                .collect(Collectors.joining(","));
    }
}
