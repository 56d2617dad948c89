/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import io.gossip.transport.HostPort;
import io.gossip.transport.internal.environment.Environment;
import io.netty.util.NetUtil;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.util.List;

/**
 * The rule for all our HTTP servers: beyond the loopback, a server needs tokens, and its options must keep every protection that the
 * settings of the process name.
 *
 * <p>The rule looks at the address as it is written, so that {@code gossip config} agrees with the start on every machine. Of all
 * host names, only {@code localhost} counts as the loopback, and the server does not listen if that name leads elsewhere.
 *
 * @param address where the server listens
 * @param isExposed whether other machines may reach it
 */
public record HttpExposure(HostPort address, boolean isExposed) {
    /** {@return the exposure of a server on a real machine} */
    public static HttpExposure of(HostPort address) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(address.host());
        // A name below localhost is resolved like any other, and so could lead to another interface.
        boolean isLoopback =
                literal == null ? address.host().equalsIgnoreCase("localhost") : literal.isLoopbackAddress();
        return new HttpExposure(address, !isLoopback);
    }

    /** {@return the exposure of a server in a Vert.x instance} No real machine can reach a simulated one. */
    public static HttpExposure of(Vertx vertx, HostPort address) {
        return Environment.of(vertx).isSimulated() ? new HttpExposure(address, false) : of(address);
    }

    /**
     * Throws an {@link IllegalArgumentException} if the server would be open to other machines.
     *
     * @param hasTokens whether the server's own options make clients send a token
     * @param remedy how to give this kind of server tokens, as the beginning of a sentence
     * @param addressSource the setting that holds the address
     */
    public void requireTokens(boolean hasTokens, String remedy, String addressSource) {
        if (isExposed && !hasTokens) {
            throw new IllegalArgumentException(situation() + ", but no token protects it. " + remedy + ", or change "
                    + addressSource + " to 127.0.0.1:" + address.port());
        }
    }

    /** {@return the remedy for a server that reads its tokens from the files that two keys name} */
    public static String tokenFileRemedy(String readKey, String writeKey) {
        return "Create a token with '(umask 077; openssl rand -hex 24 > tokens)', and name that file in " + readKey
                + " or " + writeKey;
    }

    /**
     * Throws an {@link IllegalArgumentException} if other machines may reach a server whose options drop a protection.
     *
     * @param dropped the properties, variables or lines that the options override
     * @param remedy how to keep them, as the beginning of a sentence
     */
    public void requireSettings(List<String> dropped, String remedy) {
        if (isExposed && !dropped.isEmpty()) {
            throw new IllegalArgumentException(situation() + ", but options from code or JSON drop "
                    + String.join(", ", dropped) + ". " + remedy + ", or remove these settings");
        }
    }

    private String situation() {
        return "other machines may reach HTTP at " + address;
    }
}
