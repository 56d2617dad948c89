/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Response bodies that are rendered once on a worker thread, shared by all clients, identified by entity tags and
 * written with backpressure.
 */
@NullMarked
package io.gossip.web.internal.rendering;

import org.jspecify.annotations.NullMarked;
