/* SPDX-License-Identifier: Apache-2.0 */
/** Catch-up: transfers a large state with back-to-back requests, and retries them after packet loss. */
@NullMarked
package io.gossip.core.internal.catchup;

import org.jspecify.annotations.NullMarked;
