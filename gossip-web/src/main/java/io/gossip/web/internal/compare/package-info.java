/* SPDX-License-Identifier: Apache-2.0 */
/** The comparison of this node's view with that of another member, which is queried over HTTP. */
@NullMarked
package io.gossip.web.internal.compare;

import org.jspecify.annotations.NullMarked;
