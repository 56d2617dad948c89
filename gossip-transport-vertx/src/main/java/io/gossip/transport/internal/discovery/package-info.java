/* SPDX-License-Identifier: Apache-2.0 */
/** Seed discovery: polls the seed source, and resolves the names of seed nodes and other hosts through DNS. */
@NullMarked
package io.gossip.transport.internal.discovery;

import org.jspecify.annotations.NullMarked;
