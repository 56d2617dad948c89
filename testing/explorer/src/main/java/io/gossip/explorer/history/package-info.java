/* SPDX-License-Identifier: Apache-2.0 */
/** What a run records for the checkers. Times are virtual milliseconds since the start, with fractions. */
@NullMarked
package io.gossip.explorer.history;

import org.jspecify.annotations.NullMarked;
