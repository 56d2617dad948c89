/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The checkers, which are pure functions of a history. They ask what a user expects, which is sometimes more than the manual promises.
 * Every exception to their rules has a reason in {@link io.gossip.explorer.check.Exemptions}.
 */
@NullMarked
package io.gossip.explorer.check;

import org.jspecify.annotations.NullMarked;
