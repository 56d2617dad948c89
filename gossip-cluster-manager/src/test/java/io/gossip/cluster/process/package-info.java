/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of event bus members in separate processes, which can be killed, frozen, partitioned and restarted. */
@NullMarked
package io.gossip.cluster.process;

import org.jspecify.annotations.NullMarked;
