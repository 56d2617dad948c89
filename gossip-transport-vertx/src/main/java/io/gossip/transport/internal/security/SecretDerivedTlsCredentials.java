/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import java.math.BigInteger;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509TrustManager;

/**
 * The TLS key and trust material of one run of a member: its own key, certified by the first secret, and trust in every
 * certificate that one of the secrets has issued. Creating them takes milliseconds, and much longer the first time, so
 * it must not happen on an event loop. It is part of the start, because a member opens its life line as soon as it knows a peer.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class SecretDerivedTlsCredentials {
    private static final String PROTOCOL = "TLSv1.3";

    private final String clusterId;
    private final KeyPair keys;
    private final List<SecretDerivedCertificateAuthority> authorities;
    private final X509Certificate certificate;
    private final SSLContext context;

    /** Creates credentials with a new key. There must be at least one secret. */
    public SecretDerivedTlsCredentials(String clusterId, List<SharedSecret> secrets) {
        this(clusterId, secrets, SecretDerivedCertificateAuthority.keyPair(new SecureRandom()));
    }

    private SecretDerivedTlsCredentials(String clusterId, List<SharedSecret> secrets, KeyPair keys) {
        this.clusterId = clusterId;
        this.keys = keys;
        this.authorities = secrets.stream()
                .map(secret -> new SecretDerivedCertificateAuthority(secret, clusterId))
                .toList();
        this.certificate = authorities.get(0).issue(keys.getPublic());
        try {
            context = SSLContext.getInstance(PROTOCOL);
            context.init(
                    new KeyManager[] {new SingleKeyManager()}, new TrustManager[] {new SecretTrustManager()}, null);
            context.getServerSessionContext().setSessionCacheSize(1); // members do not resume sessions
            context.getClientSessionContext().setSessionCacheSize(1);
            engine(true).beginHandshake(); // loads classes that an event loop would otherwise have to load
        } catch (GeneralSecurityException | SSLException e) {
            throw new IllegalStateException(
                    "secret-file needs " + PROTOCOL + ", which this Java runtime cannot provide: " + e.getMessage()
                            + ". Use a full JDK, and check that jdk.tls.disabledAlgorithms does not disable it",
                    e);
        }
    }

    /** {@return credentials with the same key and other secrets} */
    public SecretDerivedTlsCredentials with(List<SharedSecret> secrets) {
        return new SecretDerivedTlsCredentials(clusterId, secrets, keys);
    }

    /** {@return the serial number that each secret assigns to this member's key} They are safe to publish. */
    public List<String> serials() {
        return authorities.stream()
                .map(authority -> authority.serial(keys.getPublic()))
                .toList();
    }

    SSLEngine engine(boolean isClient) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(isClient);
        engine.setEnabledProtocols(new String[] {PROTOCOL});
        engine.setNeedClientAuth(true);
        if (isClient) {
            omitNistCurves(engine);
        }
        return engine;
    }

    /**
     * The JDK's client sends a key for X25519 and one for a NIST curve, and a member chooses the former. The first key for P-256
     * computes a table, which takes half of the time of creating the credentials.
     */
    private static void omitNistCurves(SSLEngine client) {
        SSLParameters parameters = client.getSSLParameters();
        String[] groups = parameters.getNamedGroups();
        if (groups != null && Arrays.asList(groups).contains("x25519")) {
            parameters.setNamedGroups(Arrays.stream(groups)
                    .filter(group -> !group.startsWith("secp"))
                    .toArray(String[]::new));
            client.setSSLParameters(parameters);
        }
    }

    /**
     * {@return whether an authenticated peer still has one of the current secrets}
     *
     * @param serials the {@linkplain #serials() serial numbers} that the members have announced
     */
    boolean stillTrusts(X509Certificate peer, Set<String> serials) {
        return authorities.stream()
                .map(authority -> authority.serial(peer.getPublicKey()))
                .anyMatch(serial ->
                        serials.contains(serial) || new BigInteger(serial, 16).equals(peer.getSerialNumber()));
    }

    private final class SecretTrustManager implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            X509Certificate presented = chain[0];
            if (authorities.stream().noneMatch(authority -> authority.isNamedBy(presented))) {
                throw new CertificateException(
                        "the peer's certificate was issued with a secret that this member does not have; compare the secret files");
            }
            if (authorities.stream()
                    .noneMatch(authority -> authority.isNamedBy(presented) && authority.hasSigned(presented))) {
                throw new CertificateException(
                        "the peer's certificate is forged, or from another cluster with the same secret; compare the cluster ids");
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            checkClientTrusted(chain, authType);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    /** Offers the only key for every request. The JDK checks whether its type fits. */
    private final class SingleKeyManager extends X509ExtendedKeyManager {
        private static final String ALIAS = "member";

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return new X509Certificate[] {certificate};
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return keys.getPrivate();
        }

        @Override
        public String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
            return ALIAS;
        }

        @Override
        public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
            return ALIAS;
        }

        @Override
        public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
            return ALIAS;
        }

        @Override
        public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
            return ALIAS;
        }

        @Override
        public String[] getClientAliases(String keyType, Principal[] issuers) {
            return new String[] {ALIAS};
        }

        @Override
        public String[] getServerAliases(String keyType, Principal[] issuers) {
            return new String[] {ALIAS};
        }
    }
}
