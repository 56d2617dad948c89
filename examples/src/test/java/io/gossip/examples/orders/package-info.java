/* SPDX-License-Identifier: Apache-2.0 */
/** The application of {@code guides/verticles.md}, and its tests. */
@NullMarked
package io.gossip.examples.orders;

import org.jspecify.annotations.NullMarked;
