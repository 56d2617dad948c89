/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

/** The access level that a request requires. */
public enum AccessLevel {
    /** No permission: health checks and static pages. */
    ANYONE,
    /** Permission to read the cluster state. */
    READ,
    /** Permission to change this member. */
    WRITE
}
