/* SPDX-License-Identifier: Apache-2.0 */
/** The random search for faults in whole members. {@code .ci/explore} starts it. */
@NullMarked
package io.gossip.explorer;

import org.jspecify.annotations.NullMarked;
