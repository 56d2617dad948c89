/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of parsing and formatting. */
@NullMarked
package io.gossip.config.internal.text;

import org.jspecify.annotations.NullMarked;
