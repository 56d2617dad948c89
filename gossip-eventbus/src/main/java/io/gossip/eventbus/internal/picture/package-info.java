/* SPDX-License-Identifier: Apache-2.0 */
/** What the other packages need from a {@code ClusterPicture} beyond its API. */
@NullMarked
package io.gossip.eventbus.internal.picture;

import org.jspecify.annotations.NullMarked;
