/* SPDX-License-Identifier: Apache-2.0 */
/** Seed discovery: polls the seed source, and resolves the names of seed nodes through DNS. */
@NullMarked
package io.gossip.transport.internal.seeds;

import org.jspecify.annotations.NullMarked;
