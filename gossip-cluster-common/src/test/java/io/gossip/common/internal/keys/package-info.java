/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of the reserved keys. */
@NullMarked
package io.gossip.common.internal.keys;

import org.jspecify.annotations.NullMarked;
