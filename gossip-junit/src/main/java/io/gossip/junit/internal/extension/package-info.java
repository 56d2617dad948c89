/* SPDX-License-Identifier: Apache-2.0 */
/** The JUnit extension, and the implementation of the API on top of the simulation. */
@NullMarked
package io.gossip.junit.internal.extension;

import org.jspecify.annotations.NullMarked;
