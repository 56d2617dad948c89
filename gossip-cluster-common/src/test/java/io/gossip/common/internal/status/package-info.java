/* SPDX-License-Identifier: Apache-2.0 */
/** Tests. */
@NullMarked
package io.gossip.common.internal.status;

import org.jspecify.annotations.NullMarked;
