/* SPDX-License-Identifier: Apache-2.0 */
/** Receipts: confirmations that other members have received a local write. */
@NullMarked
package io.gossip.core.internal.receipts;

import org.jspecify.annotations.NullMarked;
