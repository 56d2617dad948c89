/* SPDX-License-Identifier: Apache-2.0 */
/** Workarounds for MicroRaft 0.9. Each class describes the upstream behaviour that it corrects. Not API. */
@NullMarked
package io.gossip.consistent.internal.microraft;

import org.jspecify.annotations.NullMarked;
