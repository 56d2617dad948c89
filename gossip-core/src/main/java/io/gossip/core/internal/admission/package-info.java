/* SPDX-License-Identifier: Apache-2.0 */
/** Bounded data structures for admission control: candidate members, removed members, and a rate limiter. */
@NullMarked
package io.gossip.core.internal.admission;

import org.jspecify.annotations.NullMarked;
