/* SPDX-License-Identifier: Apache-2.0 */
/** Request routing, parsing and error responses, independent of the cluster. */
@NullMarked
package io.gossip.web.internal.routing;

import org.jspecify.annotations.NullMarked;
