/* SPDX-License-Identifier: Apache-2.0 */
/** The values that an options object holds. */
@NullMarked
package io.gossip.config.internal.value;

import org.jspecify.annotations.NullMarked;
