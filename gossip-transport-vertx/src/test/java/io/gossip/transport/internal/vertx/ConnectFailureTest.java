/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Errors;
import java.net.BindException;
import java.net.ConnectException;
import java.net.SocketException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectFailureTest {
    /** Netty builds the exceptions, so that a new wording fails this test. */
    @ParameterizedTest
    @CsvSource({
        "closed port, connect, 111, REFUSED",
        "closed port, finishConnect, 111, REFUSED",
        "blackhole route, connect, 22, UNREACHABLE",
        "prohibit route, connect, 13, UNREACHABLE",
        "local packet filter, connect, 1, UNREACHABLE",
        "no route, connect, 101, UNREACHABLE",
        "no neighbour, finishConnect, 113, UNREACHABLE",
        "no free port, connect, 99, NO_RESOURCES"
    })
    void epollReportsARefusalOnlyForAClosedPort(String cause, String call, int errno, ConnectFailure expected) {
        assumeTrue(Epoll.isAvailable());

        assertThat(ConnectFailure.of(catchThrowable(() -> Errors.handleConnectErrno(call, -errno))))
                .as(cause)
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "Verbindungsaufbau abgelehnt, REFUSED",
        "connect(..) failed with error(-61): Connection refused, REFUSED",
        "finishConnect(..) failed with error(-64): Host is down, UNREACHABLE",
        "finishConnect(..) failed: Verbindungsaufbau abgelehnt, REFUSED",
        "connect(..) failed: Connection refused, REFUSED",
        "connect(..) failed: Invalid argument, UNREACHABLE",
        "connect(..) failed: Cannot assign requested address, NO_RESOURCES"
    })
    void otherSystemsLanguagesAndVersionsAreUnderstood(String message, ConnectFailure expected) {
        assertThat(ConnectFailure.of(new ConnectException(message + ": /127.0.0.1:7280")))
                .isEqualTo(expected);
    }

    @Test
    void otherFailuresAreToldByTheirType() {
        assertThat(ConnectFailure.of(new ConnectTimeoutException())).isEqualTo(ConnectFailure.UNREACHABLE);
        assertThat(ConnectFailure.of(new SocketException())).isEqualTo(ConnectFailure.UNREACHABLE);
        assertThat(ConnectFailure.of(new BindException())).isEqualTo(ConnectFailure.NO_RESOURCES);
        assertThat(ConnectFailure.of(new SSLException(""))).isEqualTo(ConnectFailure.OTHER);
    }
}
