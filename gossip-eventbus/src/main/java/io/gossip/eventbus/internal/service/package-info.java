/* SPDX-License-Identifier: Apache-2.0 */
/** The client and the implementation of {@code GossipService}, and its JSON requests on the event bus. */
@NullMarked
package io.gossip.eventbus.internal.service;

import org.jspecify.annotations.NullMarked;
