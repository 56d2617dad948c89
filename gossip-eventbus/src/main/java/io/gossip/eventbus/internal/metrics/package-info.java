/* SPDX-License-Identifier: Apache-2.0 */
/** The Micrometer meters of a member. */
@NullMarked
package io.gossip.eventbus.internal.metrics;

import org.jspecify.annotations.NullMarked;
