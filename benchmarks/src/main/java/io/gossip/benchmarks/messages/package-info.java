/* SPDX-License-Identifier: Apache-2.0 */
/** A comparison of direct messages with the Vert.x event bus on Hazelcast. */
@NullMarked
package io.gossip.benchmarks.messages;

import org.jspecify.annotations.NullMarked;
