/* SPDX-License-Identifier: Apache-2.0 */
/** The consumers of cluster events: the application's listeners, the log, and the tracking of a graceful leave. */
@NullMarked
package io.gossip.transport.internal.event;

import org.jspecify.annotations.NullMarked;
