/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Member identities and addresses, and the order of both that all members agree on.
 *
 * <p>This is the lowest layer. It depends on no other package of the library.
 */
@NullMarked
package io.gossip.core.identity;

import org.jspecify.annotations.NullMarked;
