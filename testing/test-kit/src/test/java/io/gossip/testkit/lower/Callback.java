/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit.lower;

import io.gossip.testkit.upper.Client;

/** A fixture that closes a cycle of packages. */
public record Callback(Client client) {}
