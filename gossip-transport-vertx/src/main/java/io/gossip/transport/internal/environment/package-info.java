/* SPDX-License-Identifier: Apache-2.0 */
/** The contact of a member with its machine: clocks, random seeds, threads, name resolution, routes and port probes. */
@NullMarked
package io.gossip.transport.internal.environment;

import org.jspecify.annotations.NullMarked;
