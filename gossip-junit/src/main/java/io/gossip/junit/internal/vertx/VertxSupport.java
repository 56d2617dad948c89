/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** The check for a Vert.x whose internals differ from those that the simulation uses. It must itself link with any version. */
public final class VertxSupport {
    private VertxSupport() {}

    /** Throws {@link IllegalStateException} if the simulation cannot drive the Vert.x on the class path. */
    public static void require() {
        if (Vertx.class.getModule().isNamed()) {
            throw new IllegalStateException("gossip-junit needs Vert.x on the class path, but it is on the module path."
                    + " With Maven, set useModulePath of the Surefire plugin to false");
        }
        try {
            ClassLoader loader = VertxSupport.class.getClassLoader();
            Class.forName("io.vertx.core.spi.transport.Transport", false, loader)
                    .getMethod("datagramChannelFactory");
            Class.forName("io.vertx.core.internal.VertxBootstrap", false, loader)
                    .getMethod("serviceProviders");
            CloseOrder.requireFields();
        } catch (ReflectiveOperationException | LinkageError e) {
            throw unsupported(e);
        }
    }

    /** Throws {@link IllegalStateException} if the failure of a member's start comes from a changed method of Vert.x or Netty. */
    public static void rejectIfIncompatible(Throwable failure) {
        if (failure instanceof LinkageError && failure.toString().matches("(?s).*io.(vertx.core|netty).*")) {
            throw unsupported(failure);
        }
    }

    static IllegalStateException unsupported(Throwable cause) {
        return new IllegalStateException(
                "gossip-junit cannot drive Vert.x " + version()
                        + ": it needs Vert.x 5.1.0 or later, and was tested up to 5.2.",
                cause);
    }

    private static String version() {
        try (InputStream file = Vertx.class.getResourceAsStream("/META-INF/vertx/vertx-version.txt")) {
            return file == null ? "in this version" : new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return "in this version";
        }
    }
}
