/* SPDX-License-Identifier: Apache-2.0 */
/** The OpenAPI document, adapted to the routes and the configuration of the running node. */
@NullMarked
package io.gossip.web.internal.openapi;

import org.jspecify.annotations.NullMarked;
