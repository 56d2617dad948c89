/* SPDX-License-Identifier: Apache-2.0 */
/** The output of the engine: the ordered effects of one step, counters, and rate-limited notices for operators. */
@NullMarked
package io.gossip.core.internal.effects;

import org.jspecify.annotations.NullMarked;
