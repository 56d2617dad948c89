/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Protocol V2: builds compact digests from the member list, and resolves received ones against it. Nothing is kept
 * about a peer between two datagrams, and nothing here decides whom to trust.
 */
@NullMarked
package io.gossip.core.internal.protocolv2;

import org.jspecify.annotations.NullMarked;
