/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import java.io.FileInputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.Objects;

/**
 * Reloads the configuration on SIGHUP, as other daemons do. If the signal means that the member's terminal was closed,
 * it stops the process instead.
 */
final class SighupHandler {
    private static final String TERMINAL = "/dev/tty";

    private SighupHandler() {}

    /**
     * Installs the handler for the life of the process. This has no effect on a platform without SIGHUP, or under
     * {@code nohup}, because the JVM keeps ignoring a signal that was ignored when it started.
     */
    static void install(Runnable reload) {
        boolean fromTerminal = hasTerminal();
        Runnable action = () -> {
            if (fromTerminal && !hasTerminal()) {
                ShutdownHook.endProcess();
            } else {
                reload.run();
            }
        };
        try {
            // Reflection avoids the compiler's warning about sun.misc.Signal, which cannot be suppressed. The JDK has
            // no other signal API.
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object proxyHandler = Proxy.newProxyInstance(
                    SighupHandler.class.getClassLoader(), new Class<?>[] {handler}, (proxy, method, arguments) -> {
                        action.run();
                        return null;
                    });
            Object previous = signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance("HUP"), proxyHandler);
            if (Objects.equals(handler.getField("SIG_IGN").get(null), previous)) {
                System.getLogger(SighupHandler.class.getName())
                        .log(
                                System.Logger.Level.INFO,
                                "SIGHUP does not reload the configuration, because the process was started with that"
                                        + " signal ignored, as by nohup. Use gossip reload instead. Changed files are"
                                        + " still reloaded automatically");
            }
        } catch (ReflectiveOperationException noSuchSignal) {
            System.getLogger(SighupHandler.class.getName())
                    .log(System.Logger.Level.DEBUG, "Cannot handle SIGHUP, so it will end the process", noSuchSignal);
        }
    }

    private static boolean hasTerminal() {
        try {
            new FileInputStream(TERMINAL).close();
            return true;
        } catch (IOException none) {
            return false;
        }
    }
}
