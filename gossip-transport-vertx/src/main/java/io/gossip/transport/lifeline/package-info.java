/* SPDX-License-Identifier: Apache-2.0 */
/** A deprecated facade over the message channel of the peer port, kept for compatibility with 0.2.0. */
@NullMarked
package io.gossip.transport.lifeline;

import org.jspecify.annotations.NullMarked;
