/* SPDX-License-Identifier: Apache-2.0 */
/** Lets the HTTP client of Vert.x find its servers among the services of the cluster. */
@NullMarked
package io.gossip.eventbus.resolver;

import org.jspecify.annotations.NullMarked;
