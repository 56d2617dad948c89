/* SPDX-License-Identifier: Apache-2.0 */
/** Scenarios as values: written by hand, generated from a random seed, shrunk, and printed as Java code. */
@NullMarked
package io.gossip.explorer.scenario;

import org.jspecify.annotations.NullMarked;
