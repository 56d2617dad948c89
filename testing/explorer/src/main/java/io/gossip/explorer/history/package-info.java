/* SPDX-License-Identifier: Apache-2.0 */
/** The records of a run, which the checkers read. Times are virtual milliseconds since the start, with fractions. */
@NullMarked
package io.gossip.explorer.history;

import org.jspecify.annotations.NullMarked;
