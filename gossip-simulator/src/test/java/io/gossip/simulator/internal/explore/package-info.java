/* SPDX-License-Identifier: Apache-2.0 */
@NullMarked
package io.gossip.simulator.internal.explore;

import org.jspecify.annotations.NullMarked;
