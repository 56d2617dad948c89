/* SPDX-License-Identifier: Apache-2.0 */
/** Utilities that the tests of several modules share. */
@NullMarked
package io.gossip.testkit;

import org.jspecify.annotations.NullMarked;
