/* SPDX-License-Identifier: Apache-2.0 */
/** Internal: what a running member judges, publishes and measures of itself. */
@NullMarked
package io.gossip.eventbus.internal.member;

import org.jspecify.annotations.NullMarked;
