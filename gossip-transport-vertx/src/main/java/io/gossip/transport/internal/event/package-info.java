/* SPDX-License-Identifier: Apache-2.0 */
/** Who hears what became of the cluster: the application, the log, and the loop itself. Internal. */
@NullMarked
package io.gossip.transport.internal.event;

import org.jspecify.annotations.NullMarked;
