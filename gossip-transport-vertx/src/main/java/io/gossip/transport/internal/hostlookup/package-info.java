/* SPDX-License-Identifier: Apache-2.0 */
/** Lookups of single host names. Seed discovery, which uses them, is in {@code io.gossip.transport.internal.seeds}. */
@NullMarked
package io.gossip.transport.internal.hostlookup;

import org.jspecify.annotations.NullMarked;
