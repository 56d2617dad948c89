/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of the simulation itself. */
@NullMarked
package io.gossip.junit.internal.simulation;

import org.jspecify.annotations.NullMarked;
