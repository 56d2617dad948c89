/* SPDX-License-Identifier: Apache-2.0 */
/** The service through which the cluster manager finds its admin server. Not part of the API. */
@NullMarked
package io.gossip.common.internal.admin;

import org.jspecify.annotations.NullMarked;
