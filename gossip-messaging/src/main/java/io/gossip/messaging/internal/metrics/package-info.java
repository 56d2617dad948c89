/* SPDX-License-Identifier: Apache-2.0 */
/** The messaging counters and the Micrometer meters that expose them. */
@NullMarked
package io.gossip.messaging.internal.metrics;

import org.jspecify.annotations.NullMarked;
