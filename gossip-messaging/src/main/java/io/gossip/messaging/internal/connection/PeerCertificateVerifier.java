/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.transport.ByteStream;
import io.vertx.core.net.NetSocket;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** Verifies that the TLS certificate of a peer contains its node id and a trusted public key. */
public final class PeerCertificateVerifier {
    private static final int DNS_NAME = 2;
    private static final int URI_NAME = 6;

    private PeerCertificateVerifier() {}

    /**
     * Returns the reason to reject a peer that claims a node id, or null to accept it. If there are no trusted keys,
     * any key is accepted.
     */
    public static @Nullable String rejectionReason(ByteStream stream, String nodeId, Set<String> trustedKeys) {
        X509Certificate leaf = stream instanceof TcpStream tcp ? certificate(tcp.socket()) : null;
        if (leaf == null || !names(leaf, nodeId)) {
            return "the peer's TLS certificate does not name '" + nodeId
                    + "'; issue that member one with its node id as the common name or a subject alternative name";
        }
        String fingerprint = fingerprint(leaf.getPublicKey());
        return trustedKeys.isEmpty() || trustedKeys.contains(fingerprint)
                ? null
                : "the public key of '" + nodeId + "' (SHA-256 " + fingerprint
                        + ") is not in the closing side's trustedKeys; add it if that member should have access";
    }

    /** Returns the SHA-256 hash of a public key, in hexadecimal. */
    public static String fingerprint(PublicKey key) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()));
        } catch (NoSuchAlgorithmException missing) {
            throw new AssertionError("every Java platform has SHA-256", missing);
        }
    }

    private static @Nullable X509Certificate certificate(NetSocket socket) {
        try {
            List<Certificate> chain = socket.peerCertificates();
            return !chain.isEmpty() && chain.get(0) instanceof X509Certificate leaf ? leaf : null;
        } catch (SSLPeerUnverifiedException noCertificate) {
            return null;
        }
    }

    static boolean names(X509Certificate certificate, String nodeId) {
        return isCommonName(certificate.getSubjectX500Principal().getName(), nodeId)
                || isAlternativeName(certificate, nodeId);
    }

    private static boolean isCommonName(String subject, String nodeId) {
        try {
            for (Rdn part : new LdapName(subject).getRdns()) {
                if (part.getType().equalsIgnoreCase("CN") && part.getValue().equals(nodeId)) {
                    return true;
                }
            }
            return false;
        } catch (InvalidNameException unreadable) {
            return false;
        }
    }

    private static boolean isAlternativeName(X509Certificate certificate, String nodeId) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names != null
                    && names.stream()
                            .anyMatch(name ->
                                    (name.get(0).equals(DNS_NAME) || name.get(0).equals(URI_NAME))
                                            && name.get(1).equals(nodeId));
        } catch (CertificateParsingException unreadable) {
            return false;
        }
    }
}
