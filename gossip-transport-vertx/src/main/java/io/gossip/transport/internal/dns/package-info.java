/* SPDX-License-Identifier: Apache-2.0 */
/** Resolution of host names for seeds and advertised addresses. */
@NullMarked
package io.gossip.transport.internal.dns;

import org.jspecify.annotations.NullMarked;
