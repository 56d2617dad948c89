/* SPDX-License-Identifier: Apache-2.0 */
/** Server-Sent Events, streamed to all clients from one shared log. */
@NullMarked
package io.gossip.web.internal.sse;

import org.jspecify.annotations.NullMarked;
