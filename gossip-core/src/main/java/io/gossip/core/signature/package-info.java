/* SPDX-License-Identifier: Apache-2.0 */
/** The settings of signed state: the trusted signers and the signature format. */
@NullMarked
package io.gossip.core.signature;

import org.jspecify.annotations.NullMarked;
