/* SPDX-License-Identifier: Apache-2.0 */
/** The value types of options: how each is parsed, validated, written and documented. */
@NullMarked
package io.gossip.config.internal.type;

import org.jspecify.annotations.NullMarked;
