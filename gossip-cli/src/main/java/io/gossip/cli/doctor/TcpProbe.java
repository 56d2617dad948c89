/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.cli.doctor.DiagnosticEvidence.Tcp;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;

/** Tests a TCP port by opening a connection and closing it without sending data. */
public final class TcpProbe {
    private final Duration timeout;

    /**
     * Creates a probe.
     *
     * @param timeout how long to wait for a connection
     */
    public TcpProbe(Duration timeout) {
        this.timeout = timeout;
    }

    /**
     * Probes one address.
     *
     * @param host a host name or IP address
     * @param port a port above 0
     * @return the result of the connection attempt
     */
    public Tcp probe(String host, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), (int) timeout.toMillis());
            return Tcp.CONNECTS;
        } catch (ConnectException refused) {
            return Tcp.REFUSED;
        } catch (IOException silent) {
            return Tcp.SILENT;
        }
    }
}
