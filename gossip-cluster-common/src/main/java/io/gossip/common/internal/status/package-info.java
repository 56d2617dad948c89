/* SPDX-License-Identifier: Apache-2.0 */
/** The status and meters of a cluster manager. */
@NullMarked
package io.gossip.common.internal.status;

import org.jspecify.annotations.NullMarked;
