/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

/** The permissions of an {@link AccessToken}. */
public enum TokenRole {
    /** Permits all reads, including metrics. */
    READ,
    /** Permits all reads and all changes to this member. */
    WRITE
}
