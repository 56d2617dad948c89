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
import java.util.List;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509TrustManager;

/**
 * What one start of a member shows and trusts with some secrets: a key of its own, certified by the first secret, and whatever any of
 * them has certified. Making them takes some milliseconds, the first time far more: not for an event loop.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class TlsCredentials {
    private static final String PROTOCOL = "TLSv1.3";

    private final String clusterId;
    private final KeyPair keys;
    private final List<CertificateAuthority> authorities;
    private final X509Certificate certificate;
    private final SSLContext context;

    /** With a new key; {@code secrets} are at least one. */
    public TlsCredentials(String clusterId, List<SharedSecret> secrets) {
        this(clusterId, secrets, CertificateAuthority.keyPair(new SecureRandom()));
    }

    private TlsCredentials(String clusterId, List<SharedSecret> secrets, KeyPair keys) {
        this.clusterId = clusterId;
        this.keys = keys;
        this.authorities = secrets.stream()
                .map(secret -> new CertificateAuthority(secret, clusterId))
                .toList();
        this.certificate = authorities.get(0).issue(keys.getPublic());
        try {
            context = SSLContext.getInstance(PROTOCOL);
            context.init(new KeyManager[] {new OwnKey()}, new TrustManager[] {new Trust()}, null);
            context.getServerSessionContext().setSessionCacheSize(1); // members resume none
            context.getClientSessionContext().setSessionCacheSize(1);
            engine(true).beginHandshake(); // loads here what else an event loop would have to
        } catch (GeneralSecurityException | SSLException e) {
            throw new IllegalStateException("a secret needs " + PROTOCOL + ": " + e.getMessage(), e);
        }
    }

    /** {@return the same key with other secrets} */
    public TlsCredentials with(List<SharedSecret> secrets) {
        return new TlsCredentials(clusterId, secrets, keys);
    }

    /** {@return the serial number of the certificate that each secret gives the own key}; they may be shown */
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
        return engine;
    }

    /**
     * {@return whether a peer that a handshake has proven still has one of the secrets}
     *
     * @param serials what members have published of their {@link #serials()}
     */
    boolean stillTrusts(X509Certificate proven, Set<String> serials) {
        return authorities.stream()
                .map(authority -> authority.serial(proven.getPublicKey()))
                .anyMatch(serial ->
                        serials.contains(serial) || new BigInteger(serial, 16).equals(proven.getSerialNumber()));
    }

    private final class Trust implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            X509Certificate shown = chain[0];
            if (authorities.stream().noneMatch(authority -> authority.isNamedBy(shown))) {
                throw new CertificateException("its certificate is of no secret that this member has");
            }
            if (authorities.stream().noneMatch(authority -> authority.isNamedBy(shown) && authority.hasSigned(shown))) {
                throw new CertificateException("its certificate is forged, or of another cluster with the same secret");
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

    /** Offers the one key whatever is asked for; the JDK takes it where it fits. */
    private final class OwnKey extends X509ExtendedKeyManager {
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
