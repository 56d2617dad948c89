/* SPDX-License-Identifier: Apache-2.0 */
/** What the waits of a joining or leaving member share: their clock and their answers. */
@NullMarked
package io.gossip.common.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
