/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The adapter for MicroRaft 0.9, and the only user of its implementation classes. Each workaround describes the
 * upstream behaviour that it corrects. MICRORAFT.md has the reports of the faults, and lists the adaptations.
 */
@NullMarked
package io.gossip.consistent.internal.microraft;

import org.jspecify.annotations.NullMarked;
