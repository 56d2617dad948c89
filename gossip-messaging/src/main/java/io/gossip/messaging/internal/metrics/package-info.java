/* SPDX-License-Identifier: Apache-2.0 */
/** What is counted, and the Micrometer meters that show it. For this module alone. */
@NullMarked
package io.gossip.messaging.internal.metrics;

import org.jspecify.annotations.NullMarked;
