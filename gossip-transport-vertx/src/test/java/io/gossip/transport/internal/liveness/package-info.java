/* SPDX-License-Identifier: Apache-2.0 */
@NullMarked
package io.gossip.transport.internal.liveness;

import org.jspecify.annotations.NullMarked;
