/* SPDX-License-Identifier: Apache-2.0 */
/**
 * All encryption and TLS between members, and the files that hold their keys.
 *
 * <p><b>Keys.</b> Members share one or more secrets ({@code SecretFile}, {@code SharedSecret}). Every key is derived
 * from a secret and the cluster id with HKDF-SHA-256. Anyone who has a secret is a full member: the scheme
 * authenticates membership, not individual nodes. The protocol is this project's own, and has had no outside review.
 *
 * <p><b>Datagrams.</b> {@code EncryptedTransport} wraps the UDP transport in {@code ReplayProtectedDatagramEncryption}. Each run of a
 * member is a <em>session</em> with a random 128-bit id and its own AES-256-GCM key, so a counter serves as the nonce
 * ({@code DatagramCipher}, {@code EncryptedDatagramHeader}). A receiver verifies a new session with a stateless challenge
 * ({@code VerifiedPeerSessionTable}), and then rejects replays with a {@code ReplayWindow}. All tables that a sender can fill are
 * bounded. There is no forward secrecy: a leaked secret decrypts recorded datagrams.
 *
 * <p><b>TCP.</b> {@code MutualTlsConnectionSecurity} gives every connection mutual TLS 1.3. Each secret defines an Ed25519
 * {@code SecretDerivedCertificateAuthority}, with which a member certifies its own key ({@code SecretDerivedTlsCredentials}). A {@code TlsAuthorizationGate}
 * in each pipeline passes data only while the peer is authorized.
 *
 * <p><b>Key rotation.</b> {@code SharedSecretManager} applies a change of the secret file
 * to both layers. The first secret encrypts and all decrypt, so a secret is added everywhere, then moved first, and
 * only then is the old one removed.
 *
 * <p><b>Other keys.</b> {@code IdentityKeyFile} reads the key with which {@code gossip-core} signs state, and
 * {@code TlsKeyPair} reads the operator's certificates for HTTP and direct messages.
 *
 * <p><b>Files.</b> {@code CredentialFile} reads every file of secrets, tokens, keys or certificates, and checks its permissions.
 * {@code WatchedFile} decides when a change is complete, and {@code CredentialReloader} applies it or reports its rejection.
 *
 * <p>{@code docs/internals/protocol.md} specifies the formats.
 */
@NullMarked
package io.gossip.transport.internal.security;

import org.jspecify.annotations.NullMarked;
