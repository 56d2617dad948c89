/* SPDX-License-Identifier: Apache-2.0 */
/** A node's start-up values: its node id, and the inputs and the result of choosing its addresses. */
@NullMarked
package io.gossip.transport.internal.startup;

import org.jspecify.annotations.NullMarked;
