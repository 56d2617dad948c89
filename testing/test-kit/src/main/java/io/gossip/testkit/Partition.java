/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import java.util.List;

/**
 * A network partition between two sets of hosts. A host in neither set is a bridge: it reaches both sides.
 *
 * @param oneWay whether packets from {@code to} still reach {@code from}
 * @param rejects whether the sender gets a TCP reset or an ICMP error, as opposed to silence
 */
public record Partition(List<Integer> from, List<Integer> to, boolean oneWay, boolean rejects) {}
