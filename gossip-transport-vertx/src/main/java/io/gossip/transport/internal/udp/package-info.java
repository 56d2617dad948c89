/* SPDX-License-Identifier: Apache-2.0 */
/** The memory through which datagrams pass. Internal. */
@NullMarked
package io.gossip.transport.internal.udp;

import org.jspecify.annotations.NullMarked;
