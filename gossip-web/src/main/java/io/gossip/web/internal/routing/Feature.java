/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

/** The parts of the HTTP interface that a mount on the application's router may lack. */
public enum Feature {
    /** Advertising the HTTP address to the other members. */
    ADVERTISING,
    /** Comparing this member's view with that of another. */
    COMPARISON,
    /** The route {@code /metrics}. */
    METRICS,
    /** Entering a bearer token in the dashboard. */
    TOKENS,
    /** Keeping that token in the browser's storage, which all pages of an origin can read. */
    TOKEN_STORAGE,
    /** All routes that change something. */
    WRITES,
    /** The chitchat-compatible routes that change something in response to GET. */
    WRITES_BY_GET
}
