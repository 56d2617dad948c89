/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** The check for a Vert.x that is too old, which would otherwise show as a linkage error. It must itself link with Vert.x 4. */
public final class MinimumVertxVersionCheck {
    private static final String OLDER = "an older one";

    private MinimumVertxVersionCheck() {}

    /** Throws {@link IllegalStateException} unless Vert.x is version 5 or later. */
    public static void require() {
        try {
            // A class decides instead of the version file, which shaded jars may lack.
            Class.forName("io.vertx.core.Completable", false, Vertx.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("gossip requires Vert.x 5.0.0 or later, but the class path has " + found()
                    + ". Upgrade Vert.x, or remove the gossip jars. Quarkus 3 includes Vert.x 4 and is not supported.");
        }
    }

    private static String found() {
        try (InputStream file = Vertx.class.getResourceAsStream("/META-INF/vertx/vertx-version.txt")) {
            return file == null ? OLDER : "Vert.x " + new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return OLDER;
        }
    }
}
