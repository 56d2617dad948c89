/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Judges failed lookups with name servers on the loopback. */
@Tag("smoke")
class LookupFailureIT {
    private static final String UNKNOWN = "Name or service not known";
    private static final String TEMPORARY = "Temporary failure in name resolution";
    private static final String LOOPBACK = "127.0.0.1";
    private static final int PATIENT_MILLIS = 60_000;

    /** Each record has a name, a type, a class, a time to live, and its data with their length. */
    private static final String ALIAS = "c00c 0005 0001 00000005 0003 016200";

    private static final String IPV4 = "016200 0001 0001 00000005 0004 c0000201";
    private static final String IPV6 = "c00c 001c 0001 00000005 0010 20010db8000000000000000000000001";

    enum Response {
        NXDOMAIN(0x8183),
        EMPTY(0x8180),
        EMPTY_FROM_OWNER(0x8500),
        ALIAS_WITHOUT_ADDRESS(0x8180, ALIAS),
        SERVFAIL(0x8182),
        REFUSED(0x8105),
        REFERRAL(0x8100),
        SILENCE(0),
        ADDRESS(0x8180, IPV4),
        ALIAS_WITH_ADDRESS(0x8180, ALIAS, IPV4),
        ONLY_IPV6(0x8180, IPV6),
        TRUNCATED(0x8380),
        CUT_OFF(0x8180, "c00c 00"),
        OVERLONG(0x8180, "c00c 0005 0001 00000005 ffff"),
        NO_RESPONSE_FLAG(0x0183),
        OTHER_ID(0x8183);

        private final int flags;
        private final int count;
        private final String records;

        Response(int flags, String... records) {
            this.flags = flags;
            this.count = records.length;
            this.records = String.join("", records).replace(" ", "");
        }

        byte[] to(byte[] query) {
            if (this == ONLY_IPV6 && query[query.length - 3] == 1) {
                return EMPTY.to(query);
            }
            byte[] answers = HexFormat.of().parseHex(records);
            return ByteBuffer.allocate(query.length + answers.length)
                    .put(query)
                    .put(answers)
                    .put(0, (byte) (this == OTHER_ID ? ~query[0] : query[0]))
                    .putShort(2, (short) flags)
                    .putShort(6, (short) count)
                    .array();
        }
    }

    private final List<DatagramSocket> sockets = new ArrayList<>();

    @AfterEach
    void close() {
        sockets.forEach(DatagramSocket::close);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            NXDOMAIN,              true
            EMPTY,                 true
            EMPTY_FROM_OWNER,      true
            ALIAS_WITHOUT_ADDRESS, true
            SERVFAIL,              false
            REFUSED,               false
            REFERRAL,              false
            SILENCE,               false
            # DNS has come back since the lookup
            ADDRESS,               false
            ALIAS_WITH_ADDRESS,    false
            ONLY_IPV6,             false
            TRUNCATED,             false
            # malformed
            CUT_OFF,               false
            OVERLONG,              false
            NO_RESPONSE_FLAG,      false
            OTHER_ID,              false
            """)
    void theNameServerDecidesUnlessTheResolverReportsAnOutage(Response response, boolean isAnswer) throws IOException {
        int timeoutMillis = response == Response.SILENCE ? 20 : PATIENT_MILLIS;
        NameServers servers = new NameServers(List.of(serve(LOOPBACK, name -> response)), List.of(), 1, timeoutMillis);

        for (String text : List.of(UNKNOWN, "Der Name oder der Dienst ist nicht bekannt")) {
            assertThat(isAnswer("shop", text, servers, true)).as(text).isEqualTo(isAnswer);
        }
        assertThat(isAnswer("shop", TEMPORARY, servers, true)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "REFUSED, NXDOMAIN, true",
        "SERVFAIL, EMPTY, true",
        "SERVFAIL, REFUSED, false",
        "ADDRESS, NXDOMAIN, false"
    })
    void theFirstServerThatAnswersDecides(Response first, Response second, boolean isAnswer) throws IOException {
        List<InetSocketAddress> both = List.of(serve(LOOPBACK, name -> first), serve(LOOPBACK, name -> second));

        assertThat(new NameServers(both, List.of(), 1, PATIENT_MILLIS).deny("shop.test"))
                .isEqualTo(isAnswer);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # host,     in its namespace, elsewhere in the cluster, outside, is an answer
            shop,       NXDOMAIN,         NXDOMAIN,                 SERVFAIL, true
            shop,       EMPTY,            SERVFAIL,                 SERVFAIL, true
            shop,       SERVFAIL,         NXDOMAIN,                 NXDOMAIN, false
            shop.other, NXDOMAIN,         NXDOMAIN,                 NXDOMAIN, true
            shop.other, NXDOMAIN,         SERVFAIL,                 NXDOMAIN, false
            shop.test,  NXDOMAIN,         NXDOMAIN,                 SERVFAIL, false
            shop.test., SERVFAIL,         SERVFAIL,                 NXDOMAIN, true
            """)
    void aPodAsksForEachSearchDomain(String host, Response own, Response cluster, Response outside, boolean isAnswer)
            throws IOException {
        InetSocketAddress server = serve(
                LOOPBACK,
                name -> name.endsWith(".own.svc.cluster.local") ? own : name.endsWith(".local") ? cluster : outside);
        List<String> search = List.of("own.svc.cluster.local", "svc.cluster.local", "cluster.local");

        assertThat(new NameServers(List.of(server), search, 5, PATIENT_MILLIS).deny(host))
                .isEqualTo(isAnswer);
    }

    @ParameterizedTest
    @CsvSource({"shop, ., true", "shop, corp.test, false", "shop.corp.test, ., false"})
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a second loopback address")
    void anErrorOfDockerIsAnAnswerOnlyForTheNameOfAContainer(String host, String domain, boolean isAnswer)
            throws IOException {
        List<InetSocketAddress> docker = List.of(serve("127.0.0.11", name -> Response.SERVFAIL));
        List<String> search = NameServers.parse(List.of("search " + domain)).search();

        assertThat(new NameServers(docker, search, 0, PATIENT_MILLIS).deny(host))
                .isEqualTo(isAnswer);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # host,             has a server, has a network, the text counts
            shop,               false,        true,          true
            shop,               true,         false,         true
            laptop.local,       true,         true,          true
            shop.cluster.local, true,         true,          false
            """)
    void theTextCountsOnlyWithoutAServerToAsk(String host, boolean hasServer, boolean hasNetwork, boolean counts)
            throws IOException {
        List<InetSocketAddress> addresses = hasServer ? List.of(serve(LOOPBACK, name -> Response.REFUSED)) : List.of();
        NameServers servers = new NameServers(addresses, List.of(), 1, PATIENT_MILLIS);

        assertThat(isAnswer(host, UNKNOWN, servers, hasNetwork)).isEqualTo(counts);
        assertThat(isAnswer(host, TEMPORARY, servers, hasNetwork)).isFalse();
    }

    @Test
    void readsResolvConf() {
        NameServers servers = NameServers.parse("""
                # nameserver 192.0.2.9
                domain replaced.test
                nameserver 192.0.2.1 ; the first
                nameserver
                nameserver not.an.address
                nameserver\t2001:db8::2

                nameserver 192.0.2.3
                nameserver 192.0.2.4
                search a.test. . b.test
                options edns0 ndots:x ndots:2
                """.lines().toList());

        assertThat(servers).hasToString("[192.0.2.1, 2001:db8::2, 192.0.2.3]");
        assertThat(servers.fullNames("shop")).containsExactly("shop.a.test", "shop.b.test");
        assertThat(servers.fullNames("shop.x")).containsExactly("shop.x.a.test", "shop.x.b.test", "shop.x");
        assertThat(servers.fullNames("shop.x.y")).containsExactly("shop.x.y");
        assertThat(servers.fullNames("x".repeat(64))).isEmpty();
        assertThat(NameServers.parse(List.of("nameserver 192.0.2.1", "options use-vc"))
                        .addresses())
                .isEmpty();
    }

    private static boolean isAnswer(String host, String text, NameServers servers, boolean hasNetwork) {
        return LookupFailure.of(host, new UnknownHostException(host + ": " + text), servers, hasNetwork)
                instanceof NoSuchHostException;
    }

    private InetSocketAddress serve(String ip, Function<String, Response> zone) throws SocketException {
        DatagramSocket socket = new DatagramSocket(0, InetAddress.ofLiteral(ip));
        sockets.add(socket);
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    DatagramPacket packet = new DatagramPacket(new byte[512], 512);
                    socket.receive(packet);
                    byte[] query = Arrays.copyOf(packet.getData(), packet.getLength());
                    Response response = zone.apply(nameIn(query));
                    if (response != Response.SILENCE) {
                        packet.setData(response.to(query));
                        socket.send(packet);
                    }
                }
            } catch (IOException closed) {
                // The test has ended.
            }
        });
        return (InetSocketAddress) socket.getLocalSocketAddress();
    }

    private static String nameIn(byte[] query) {
        StringJoiner name = new StringJoiner(".");
        for (int i = 12; query[i] != 0; i += 1 + query[i]) {
            name.add(new String(query, i + 1, query[i], US_ASCII));
        }
        return name.toString();
    }
}
