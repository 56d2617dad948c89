/* SPDX-License-Identifier: Apache-2.0 */
/** Messages of others, in order and once, on their way to the application. For this module alone. */
@NullMarked
package io.gossip.messaging.internal.incoming;

import org.jspecify.annotations.NullMarked;
