/* SPDX-License-Identifier: Apache-2.0 */
/** The tests that {@code docs/guides/testing.md} quotes, and the checks of what that page says about them. */
@NullMarked
package io.gossip.junit.manual;

import org.jspecify.annotations.NullMarked;
