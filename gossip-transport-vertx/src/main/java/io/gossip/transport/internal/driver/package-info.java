/* SPDX-License-Identifier: Apache-2.0 */
/** Runs the engine of a node: passes inputs to it, and carries out its effects. */
@NullMarked
package io.gossip.transport.internal.driver;

import org.jspecify.annotations.NullMarked;
