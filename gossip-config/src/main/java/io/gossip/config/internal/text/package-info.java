/* SPDX-License-Identifier: Apache-2.0 */
/** Parsers and formatters for durations, sizes, numbers, JSON and error messages. */
@NullMarked
package io.gossip.config.internal.text;

import org.jspecify.annotations.NullMarked;
