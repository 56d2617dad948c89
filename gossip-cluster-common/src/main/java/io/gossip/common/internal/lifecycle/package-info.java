/* SPDX-License-Identifier: Apache-2.0 */
/** The clock and the answers that the waits of a joining or leaving member share. */
@NullMarked
package io.gossip.common.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
