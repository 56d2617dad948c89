/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The inputs and the result of choosing a node's addresses: network routes, the host environment and the startup
 * report.
 */
@NullMarked
package io.gossip.transport.internal.address;

import org.jspecify.annotations.NullMarked;
