/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.testkit.Waiting;
import io.vertx.core.Vertx;
import java.net.BindException;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tests of the {@link Transport} contract. Each name ends with the number of the rule that it checks. */
abstract class TransportContract {
    private static final int BURST = 40;

    private final Vertx vertx = vertx();

    /** Creates the Vert.x instance, which is closed after each test. */
    Vertx vertx() {
        return Vertx.vertx();
    }

    abstract Transport transport();

    /** Returns a local address with port 0. */
    abstract GossipAddress anyPort();

    @SuppressWarnings("NullAway.Init")
    private RecordingSocket one;

    @SuppressWarnings("NullAway.Init")
    private RecordingSocket other;

    @BeforeEach
    void openTwoSockets() {
        one = open(transport(), anyPort());
        other = open(transport(), anyPort());
    }

    @AfterEach
    void closeAll() {
        Waiting.result(vertx.close());
    }

    RecordingSocket open(Transport transport, GossipAddress address) {
        return RecordingSocket.open(vertx, transport, address);
    }

    @Test
    void callsHandlersOnTheContextOfTheSocket_1() {
        Waiting.result(one.send(new byte[] {1}, other.address()));
        other.next();
        assertThat(other.contexts).containsOnly(other.context);
    }

    @Test
    void bindsAFreePortForPort0_2() {
        assertThat(one.address().port()).isPositive();
        assertThat(other.address()).isNotEqualTo(one.address());
        assertThat(one.address().ip()).isEqualTo(anyPort().ip());
    }

    @Test
    void failsWithABindExceptionThatNamesAnAddressInUse_3() {
        assertThat(Waiting.failure(RecordingSocket.tryOpen(vertx, transport(), one.address())))
                .isInstanceOf(BindException.class)
                .hasMessageContaining(one.address().toString()); // The reason is in the language of the system.
    }

    @Test
    void deliversADatagramUnchanged_4() {
        Waiting.result(one.send(new byte[] {83, -80, 0, 0, 42}, other.address()));
        assertThat(other.next().bytes()).containsExactly(83, -80, 0, 0, 42);
    }

    @Test
    void deliversEachDatagramOfABurstUnchanged_4() {
        one.context.runOnContext(ignored -> {
            for (int i = 0; i < BURST; i++) {
                one.socket.send(datagramOf(i), other.address());
            }
        });
        for (int i = 0; i < BURST; i++) {
            assertThat(other.next().bytes()).isEqualTo(datagramOf(i));
        }
    }

    private static byte[] datagramOf(int number) {
        byte[] datagram = new byte[100 + number];
        Arrays.fill(datagram, (byte) number);
        return datagram;
    }

    @Test
    void deliversTheLargestDatagramWhole_4() {
        byte[] datagram = new byte[transport().payloadBytes(65_507)];
        new Random(4).nextBytes(datagram);
        Waiting.result(one.send(datagram.clone(), other.address()));
        assertThat(other.next().bytes()).isEqualTo(datagram);
    }

    @Test
    void failsTheFutureOfASendThatIsTooLong_4() {
        assertThat(Waiting.failure(one.send(new byte[transport().payloadBytes(65_507) + 1], other.address())))
                .hasMessageContaining("65507")
                .hasMessageContaining("65508");
        Waiting.result(one.send(new byte[] {2}, other.address()));
        assertThat(other.next().bytes()).containsExactly(2);
    }

    @Test
    void reportsSourceThatReceivesResponses_5() {
        Waiting.result(one.send(new byte[] {1}, other.address()));
        GossipAddress source = other.next().source();
        assertThat(source).isEqualTo(one.address());
        Waiting.result(other.send(new byte[] {7}, source));
        assertThat(one.next().bytes()).containsExactly(7);
    }

    @Test
    void survivesAnEmptyDatagram_6() {
        Waiting.result(one.send(new byte[0], other.address()));
        Waiting.result(one.send(new byte[] {3}, other.address()));
        Datagram next = other.next();
        assertThat((next.bytes().length == 0 ? other.next() : next).bytes()).containsExactly(3);
    }

    @Test
    void keepsWorkingAfterSendToClosedPort_7() {
        GossipAddress closedPort = other.address();
        Waiting.result(other.close());
        Waiting.result(one.send(new byte[] {1}, closedPort));
        Waiting.result(one.send(new byte[] {2}, closedPort));
        RecordingSocket third = open(transport(), anyPort());
        Waiting.result(third.send(new byte[] {5}, one.address()));
        assertThat(one.next().bytes()).containsExactly(5);
        assertThat(one.broken).isEmpty();
    }

    @Test
    void closesAnyNumberOfTimesAndFreesTheAddress_8() {
        Waiting.result(one.close());
        Waiting.result(one.close());
        RecordingSocket again = open(transport(), one.address());
        assertThat(again.address()).isEqualTo(one.address());
    }

    @Test
    void neitherSendsNorReceivesAfterItWasClosed_8() {
        GossipAddress address = other.address();
        Waiting.result(one.send(new byte[] {1}, address));
        other.next();
        Waiting.result(other.close());
        Waiting.result(one.send(new byte[] {2}, address));
        assertThat(Waiting.failure(other.send(new byte[] {3}, one.address()))).isNotNull();
        RecordingSocket again = open(transport(), address);
        Waiting.result(one.send(new byte[] {4}, address));
        while (again.next().bytes()[0] != 4) {
            // the network may still deliver the earlier datagram; only the closed socket must receive nothing
        }
        assertThat(other.received).isEmpty();
        assertThat(other.broken).isEmpty();
    }
}
