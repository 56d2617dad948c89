/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of the wire format: golden vectors, malformed input and the size budget. */
@NullMarked
package io.gossip.core.internal.wire;

import org.jspecify.annotations.NullMarked;
