/* SPDX-License-Identifier: Apache-2.0 */
/** Buffer management for UDP sockets. */
@NullMarked
package io.gossip.transport.internal.udp;

import org.jspecify.annotations.NullMarked;
