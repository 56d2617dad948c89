/* SPDX-License-Identifier: Apache-2.0 */
/** Names: those of hosts are looked up, those of nodes made up. Internal. */
@NullMarked
package io.gossip.transport.internal.dns;

import org.jspecify.annotations.NullMarked;
