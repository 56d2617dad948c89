/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

/** The compatibility mode of a cluster: whether it may contain Rust (chitchat) members, or only Java members. */
public enum Profile {
    /** Rust members are allowed. Keys that would stop them are rejected when written, and are never relayed. */
    INTEROP,
    /** Java members only. */
    JVM
}
