/* SPDX-License-Identifier: Apache-2.0 */
/** The admin server of a cluster manager, assembled from the public verticles. Not part of the API. */
@NullMarked
package io.gossip.web.internal.admin;

import org.jspecify.annotations.NullMarked;
