/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The safety properties of the protocols, which are checked while a scenario runs. A broken invariant rarely harms a user at once, so it
 * shows a bug in far more runs than the harm does. The classes are told what the members do, and never touch a member themselves.
 */
@NullMarked
package io.gossip.explorer.invariant;

import org.jspecify.annotations.NullMarked;
