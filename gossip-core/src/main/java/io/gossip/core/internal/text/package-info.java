/* SPDX-License-Identifier: Apache-2.0 */
/** The UTF-8 length and order of strings, and the syntax of zone names. */
@NullMarked
package io.gossip.core.internal.text;

import org.jspecify.annotations.NullMarked;
