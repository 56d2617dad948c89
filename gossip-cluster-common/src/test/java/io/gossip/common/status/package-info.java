/* SPDX-License-Identifier: Apache-2.0 */
/** Tests. */
@NullMarked
package io.gossip.common.status;

import org.jspecify.annotations.NullMarked;
