/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.netty.util.Version;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The check for a Vert.x or Netty that is too old, which would otherwise show as a linkage error. It must itself link with Vert.x 4
 * and Netty 4.1. Classes decide where they can, because a shaded jar may lack the version files.
 */
public final class MinimumVertxVersionCheck {
    private static final String OLDER = "an older one";

    private MinimumVertxVersionCheck() {}

    /** Throws {@link IllegalStateException} unless Vert.x is version 5.0.0 or later, and Netty 4.2 or later. */
    public static void require() {
        String vertx = vertxVersion();
        boolean isPrerelease = vertx != null && vertx.startsWith("5.0.0.CR");
        if (isPrerelease || !has("io.vertx.core.Completable")) {
            throw new IllegalStateException("gossip requires Vert.x 5.0.0 or later, but the class path has "
                    + (vertx == null ? OLDER : "Vert.x " + vertx) + ". Upgrade Vert.x, or remove the gossip jars."
                    + (isPrerelease ? "" : " Quarkus 3 includes Vert.x 4 and is not supported."));
        }
        if (!has("io.netty.channel.IoHandler")) {
            Version netty = Version.identify(Vertx.class.getClassLoader()).get("netty-transport");
            throw new IllegalStateException("gossip and Vert.x 5 require Netty 4.2 or later, but the class path has "
                    + (netty == null ? OLDER : "Netty " + netty.artifactVersion())
                    + ". Upgrade Netty; with Spring Boot 3, set the property netty.version.");
        }
    }

    private static boolean has(String type) {
        try {
            Class.forName(type, false, Vertx.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    private static @Nullable String vertxVersion() {
        try (InputStream file = Vertx.class.getResourceAsStream("/META-INF/vertx/vertx-version.txt")) {
            return file == null ? null : new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return null;
        }
    }
}
