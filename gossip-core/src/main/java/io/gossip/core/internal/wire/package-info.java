/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The encoding and decoding of datagrams: protocol versions V0 and V1 of chitchat 0.13, and this library's V2. Decoding
 * never throws: any input yields a message or a reason for its rejection, within bounded memory.
 */
@NullMarked
package io.gossip.core.internal.wire;

import org.jspecify.annotations.NullMarked;
