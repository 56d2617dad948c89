/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of the status and its meters. */
@NullMarked
package io.gossip.common.internal.status;

import org.jspecify.annotations.NullMarked;
