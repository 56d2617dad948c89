/* SPDX-License-Identifier: Apache-2.0 */
/** The constants and the little-endian number encoding of the wire format. */
@NullMarked
package io.gossip.core.internal.encoding;

import org.jspecify.annotations.NullMarked;
