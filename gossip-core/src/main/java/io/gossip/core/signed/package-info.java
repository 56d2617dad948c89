/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Signed state: signs our own keys, and keeps from readers what no trusted signer has signed. Gossip knows nothing of it: the
 * <i>copy</i> of a member's state is taken and passed on as ever, and the <i>believed</i> state stands beside it.
 */
@NullMarked
package io.gossip.core.signed;

import org.jspecify.annotations.NullMarked;
