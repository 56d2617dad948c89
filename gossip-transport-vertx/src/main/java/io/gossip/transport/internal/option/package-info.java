/* SPDX-License-Identifier: Apache-2.0 */
/** The table that defines the options of a node. */
@NullMarked
package io.gossip.transport.internal.option;

import org.jspecify.annotations.NullMarked;
