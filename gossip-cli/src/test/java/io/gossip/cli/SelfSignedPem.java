/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import io.gossip.testkit.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A self-signed certificate for 127.0.0.1, generated with the JDK's keytool.
 *
 * @param certificate the PEM file of the certificate
 * @param key the PEM file of the private key
 */
public record SelfSignedPem(Path certificate, Path key) {
    private static final String PASSWORD = "changeit";

    public static SelfSignedPem selfSigned(Path directory, String name) throws IOException, GeneralSecurityException {
        Path file = directory.resolve(name + ".p12");
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        List<String> command = new ArrayList<>(List.of(keytool, "-J-XX:TieredStopAtLevel=1", "-genkeypair"));
        command.addAll(List.of("-alias", "a", "-keyalg", "EC", "-dname", "CN=node", "-ext", "san=ip:127.0.0.1"));
        command.addAll(List.of("-storetype", "PKCS12", "-storepass", PASSWORD, "-keystore", file.toString()));
        Programs.run(command);
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        return new SelfSignedPem(
                pem("CERTIFICATE", store.getCertificate("a").getEncoded(), directory.resolve(name + "-cert.pem")),
                pem(
                        "PRIVATE KEY",
                        store.getKey("a", PASSWORD.toCharArray()).getEncoded(),
                        directory.resolve(name + "-key.pem")));
    }

    private static Path pem(String what, byte[] der, Path file) throws IOException {
        String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return Files.writeString(file, "-----BEGIN " + what + "-----\n" + base64 + "\n-----END " + what + "-----\n");
    }
}
