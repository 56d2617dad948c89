/* SPDX-License-Identifier: Apache-2.0 */
/** Tests. */
@NullMarked
package io.gossip.config.internal.text;

import org.jspecify.annotations.NullMarked;
