/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of datagram decoding. */
@NullMarked
package io.gossip.cli.decode;

import org.jspecify.annotations.NullMarked;
