/* SPDX-License-Identifier: Apache-2.0 */
/** The identifier by which a message names its sender and its receiver. */
@NullMarked
package io.gossip.messaging.frame;

import org.jspecify.annotations.NullMarked;
