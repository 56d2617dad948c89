/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The name servers in {@code resolv.conf}, which are asked why a lookup has failed. They never supply an address.
 *
 * <p>This class sends its own queries (RFC 1035). Netty's resolver reports REFUSED like an empty answer, keeps only the cause of the
 * last search domain, and turns to public servers if the machine has none. Its decoder takes a response that is cut off for an empty one.
 *
 * <p><b>Threads:</b> immutable. Queries block.
 *
 * @param search the domains that are appended to a name with fewer than {@code ndots} dots
 * @param timeoutMillis the time to wait for each server
 */
record NameServers(List<InetSocketAddress> addresses, List<String> search, int ndots, int timeoutMillis) {
    private static final int PORT = 53;
    private static final int MAX_SERVERS = 3; // as in glibc and musl
    private static final int TIMEOUT_MILLIS = 5_000; // their default
    private static final String DOCKER = "127.0.0.11";
    private static final Pattern VALID_NAME = Pattern.compile("(?=.{1,253}$)[^.]{1,63}(\\.[^.]{1,63})*");

    private static final int MAX_MESSAGE_BYTES = 512;
    private static final int HEADER_BYTES = 12;
    private static final int RESPONSE = 0x8000;
    private static final int AUTHORITATIVE = 0x400;
    private static final int TRUNCATED = 0x200;
    private static final int RECURSION_DESIRED = 0x100;
    private static final int RECURSION_AVAILABLE = 0x80;
    private static final int CODE = 0xF;
    private static final int NXDOMAIN = 3;
    private static final int POINTER = 0xC0;
    private static final short A = 1;
    private static final short AAAA = 28;
    private static final short INTERNET = 1;

    private enum Reply {
        NO_NAME,
        /** The name exists, but has no address of this type. */
        EMPTY,
        ADDRESSES,
        /** A server has responded, but not with an answer. */
        ERROR,
        NONE
    }

    /** {@return the current servers of this machine; none if it has no such file} */
    static NameServers ofMachine() {
        try {
            return parse(Files.readAllLines(Path.of("/etc/resolv.conf"), ISO_8859_1));
        } catch (IOException missing) {
            return parse(List.of());
        }
    }

    static NameServers parse(List<String> lines) {
        List<InetSocketAddress> addresses = new ArrayList<>();
        List<String> search = List.of();
        List<String> options = new ArrayList<>();
        for (String line : lines) {
            List<String> words = List.of(line.split("[#;]", -1)[0].strip().split("\\s+", -1));
            List<String> values = words.subList(1, words.size());
            switch (words.getFirst()) {
                case "nameserver" -> values.stream().limit(1).forEach(value -> add(addresses, value));
                case "search", "domain" ->
                    search = values.stream()
                            .filter(domain -> !domain.equals("."))
                            .toList();
                case "options" -> options.addAll(values);
                default -> {}
            }
        }
        int ndots = options.stream()
                .filter(option -> option.matches("ndots:\\d{1,2}"))
                .mapToInt(option -> Integer.parseInt(option.substring("ndots:".length())))
                .reduce(1, (earlier, later) -> later);
        int usable =
                options.contains("use-vc") ? 0 : MAX_SERVERS; // that option is for networks that block DNS over UDP
        return new NameServers(addresses.stream().limit(usable).toList(), search, ndots, TIMEOUT_MILLIS);
    }

    private static void add(List<InetSocketAddress> addresses, String literal) {
        try {
            addresses.add(new InetSocketAddress(InetAddress.ofLiteral(literal), PORT));
        } catch (IllegalArgumentException invalid) {
            // The system's resolver skips that line too.
        }
    }

    /** {@return whether the servers answer that the host has no address} If they have one by now, the next lookup finds it. */
    boolean deny(String host) {
        for (String name : fullNames(host)) {
            Reply reply = ask(name, A);
            if (reply != Reply.NO_NAME) {
                return reply == Reply.EMPTY
                        ? ask(name, AAAA) == Reply.EMPTY
                        : reply == Reply.ERROR && isContainer(name);
            }
        }
        return true;
    }

    /**
     * {@return the names for which a host may stand, in the resolver's order} The resolver's last resorts are left out, because many
     * working servers fail for them: a single label without its search domains, and a qualified name with them.
     */
    List<String> fullNames(String host) {
        long dots = host.chars().filter(c -> c == '.').count();
        List<String> names = new ArrayList<>();
        if (!host.endsWith(".") && (dots == 0 || dots < ndots)) {
            search.forEach(domain -> names.add(host + "." + domain));
        }
        if (dots > 0 || names.isEmpty()) {
            names.add(host);
        }
        return names.stream()
                .map(name -> name.replaceFirst("\\.$", ""))
                .filter(VALID_NAME.asMatchPredicate())
                .toList();
    }

    /** Docker knows the names of its running containers itself. It forwards any other, and passes on the failure of that. */
    private boolean isContainer(String name) {
        return !name.contains(".") && addresses.getFirst().getHostString().equals(DOCKER);
    }

    private Reply ask(String name, short type) {
        Reply failure = Reply.NONE;
        for (InetSocketAddress server : addresses) {
            Reply reply = ask(server, name, type);
            if (reply == Reply.ERROR) {
                failure = reply;
            } else if (reply != Reply.NONE) {
                return reply;
            }
        }
        return failure;
    }

    /** Each query has a socket of its own, so that no late response is taken for that of the next. */
    private Reply ask(InetSocketAddress server, String name, short type) {
        short id = (short) SystemEnvironment.INSTANCE.newRandomSeed();
        ByteBuffer query = ByteBuffer.allocate(MAX_MESSAGE_BYTES)
                .putShort(id)
                .putShort((short) RECURSION_DESIRED)
                .putShort((short) 1) // question
                .position(HEADER_BYTES);
        for (String label : name.split("\\.", -1)) {
            query.put((byte) label.length()).put(label.getBytes(ISO_8859_1));
        }
        query.put((byte) 0).putShort(type).putShort(INTERNET);
        DatagramPacket response = new DatagramPacket(new byte[MAX_MESSAGE_BYTES], MAX_MESSAGE_BYTES);
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(server);
            socket.setSoTimeout(timeoutMillis);
            socket.send(new DatagramPacket(query.array(), query.position()));
            socket.receive(response);
            return read(ByteBuffer.wrap(response.getData(), 0, response.getLength()), id, query.position());
        } catch (IOException | BufferUnderflowException | IllegalArgumentException silentOrMalformed) {
            return Reply.NONE;
        }
    }

    private static Reply read(ByteBuffer response, short id, int questionEnd) {
        boolean isOwn = response.getShort() == id;
        int flags = response.getShort();
        response.getShort(); // the number of questions
        int answers = Short.toUnsignedInt(response.getShort());
        if (!isOwn || (flags & RESPONSE) == 0) {
            return Reply.NONE;
        } else if ((flags & CODE) != 0) {
            return (flags & CODE) == NXDOMAIN ? Reply.NO_NAME : Reply.ERROR;
        } else if ((flags & TRUNCATED) != 0) {
            return Reply.ADDRESSES;
        }
        response.position(questionEnd);
        for (int i = 0; i < answers; i++) { // an alias may lead to a name without addresses
            skipName(response);
            short type = response.getShort();
            if (type == A || type == AAAA) {
                return Reply.ADDRESSES;
            }
            skip(response, Short.BYTES + Integer.BYTES); // the class and the time to live
            skip(response, Short.toUnsignedInt(response.getShort()));
        }
        // A server that neither owns the name nor looks it up only refers to others.
        return (flags & (AUTHORITATIVE | RECURSION_AVAILABLE)) == 0 ? Reply.ERROR : Reply.EMPTY;
    }

    private static void skipName(ByteBuffer response) {
        int length;
        do {
            length = Byte.toUnsignedInt(response.get());
            skip(response, length < POINTER ? length : 1);
        } while (length > 0 && length < POINTER);
    }

    private static void skip(ByteBuffer response, int bytes) {
        response.position(response.position() + bytes);
    }

    @Override
    public String toString() {
        return addresses.stream()
                .map(server -> NetUtil.toAddressString(server.getAddress()))
                .toList()
                .toString();
    }
}
