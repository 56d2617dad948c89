/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

/**
 * The datagram that tests whether a process still listens on a gossip port: a single zero byte. It is never encrypted
 * and gets no response, because its sender waits only for ICMP "port unreachable". Every gossip message is longer.
 */
public final class PortProbeDatagram {
    private PortProbeDatagram() {}

    /** {@return a new array with the bytes of a probe} */
    public static byte[] bytes() {
        return new byte[] {0};
    }

    /** {@return whether a received datagram is a probe} */
    public static boolean matches(byte[] datagram) {
        return datagram.length == 1 && datagram[0] == 0;
    }
}
