/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

/** The stage of a member whose process is silent while its machine responds. The engine lists it as live in all of them. */
public enum Pause {
    NONE,
    /** Requests prefer other members. */
    SHORT,
    /** Phi has passed its threshold. The member is not {@linkplain Member#isLive live} in the table, so nothing waits for it, and its keys move. */
    LONG
}
