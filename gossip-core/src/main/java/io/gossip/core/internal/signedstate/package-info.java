/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Signed state: signs the local keys, and hides from readers what no trusted signer has signed.
 *
 * <p>Replication is unaware of signatures. The <i>copy</i> of a member's state is stored and relayed as usual, and the
 * <i>verified state</i> is kept beside it.
 */
@NullMarked
package io.gossip.core.internal.signedstate;

import org.jspecify.annotations.NullMarked;
