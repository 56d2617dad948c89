/* SPDX-License-Identifier: Apache-2.0 */
/** The {@code gossip decode} command, which prints datagrams as JSON. */
@NullMarked
package io.gossip.cli.decode;

import org.jspecify.annotations.NullMarked;
