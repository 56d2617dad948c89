/* SPDX-License-Identifier: Apache-2.0 */
/** The formats of offers, and the immutable indexes of a snapshot's members and providers. */
@NullMarked
package io.gossip.eventbus.internal.index;

import org.jspecify.annotations.NullMarked;
