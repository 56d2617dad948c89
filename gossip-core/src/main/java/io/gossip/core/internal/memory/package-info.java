/* SPDX-License-Identifier: Apache-2.0 */
/** The memory that an entry counts for in the limits of the state. */
@NullMarked
package io.gossip.core.internal.memory;

import org.jspecify.annotations.NullMarked;
