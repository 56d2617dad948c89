/* SPDX-License-Identifier: Apache-2.0 */
/** Internal: how a view of the cluster tells its handlers, on its own context, of the pictures that a member shows. */
@NullMarked
package io.gossip.eventbus.internal.view;

import org.jspecify.annotations.NullMarked;
