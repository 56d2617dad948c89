/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of the compression of blocks. */
@NullMarked
package io.gossip.core.internal.encoding;

import org.jspecify.annotations.NullMarked;
