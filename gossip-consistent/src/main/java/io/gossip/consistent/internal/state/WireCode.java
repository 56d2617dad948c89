/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

/** An enum constant that is sent to other members. A released code never changes, and is never reused. */
public interface WireCode {
    /** {@return the byte that stands for this constant} */
    int code();
}
