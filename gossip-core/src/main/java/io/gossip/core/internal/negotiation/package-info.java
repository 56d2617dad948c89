/* SPDX-License-Identifier: Apache-2.0 */
/** Protocol version negotiation: chooses V0, V1 or V2 for each peer. */
@NullMarked
package io.gossip.core.internal.negotiation;

import org.jspecify.annotations.NullMarked;
