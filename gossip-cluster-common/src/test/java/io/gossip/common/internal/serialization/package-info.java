/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of map serialization. */
@NullMarked
package io.gossip.common.internal.serialization;

import org.jspecify.annotations.NullMarked;
