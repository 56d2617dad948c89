/* SPDX-License-Identifier: Apache-2.0 */
/** The text form of the values that a scenario writes. */
@NullMarked
package io.gossip.simulator.internal.text;

import org.jspecify.annotations.NullMarked;
