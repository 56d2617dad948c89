/* SPDX-License-Identifier: Apache-2.0 */
/** The constants and little-endian numbers of the wire format, and the compression of its blocks. */
@NullMarked
package io.gossip.core.internal.encoding;

import org.jspecify.annotations.NullMarked;
