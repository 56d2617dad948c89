/* SPDX-License-Identifier: Apache-2.0 */
@NullMarked
package io.gossip.simulator.internal.law;

import org.jspecify.annotations.NullMarked;
