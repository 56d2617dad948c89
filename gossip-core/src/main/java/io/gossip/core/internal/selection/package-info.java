/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The random selection of gossip targets for each round. It depends only on addresses and on the random generator that
 * the caller supplies.
 */
@NullMarked
package io.gossip.core.internal.selection;

import org.jspecify.annotations.NullMarked;
