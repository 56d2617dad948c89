/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The environment variables and system properties of a process. All its nodes share this object, so that none warns
 * about a setting that another has used or reported.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class ProcessSettings {
    private final Map<String, String> variables;
    private final Supplier<Properties> properties;
    private final Set<String> settled = ConcurrentHashMap.newKeySet();
    private volatile boolean isClaimed;
    private volatile boolean expectsHttp;

    /** Creates the settings of a process. Its properties can change while it runs. */
    public ProcessSettings(Map<String, String> variables, Supplier<Properties> properties) {
        this.variables = variables;
        this.properties = properties;
    }

    /** {@return the settings of the real process} Code that has a Vert.x instance asks its {@link Environment}. */
    public static ProcessSettings system() {
        return SystemEnvironment.INSTANCE.settings();
    }

    /** {@return the settings of the calling code's process} They differ from those of {@link #system} only in a simulated member. */
    public static ProcessSettings current() {
        Context context = Vertx.currentContext();
        return context == null ? system() : Environment.of(context.owner()).settings();
    }

    /** {@return the environment variables, in no particular order} */
    public Map<String, String> variables() {
        return variables;
    }

    /** {@return the system properties} */
    public Properties properties() {
        return properties.get();
    }

    /** {@return the address of the Kubernetes API, which every pod is given; empty outside a pod} */
    public String kubernetesHost() {
        return variables.getOrDefault("KUBERNETES_SERVICE_HOST", "").strip();
    }

    /** Records that a subject needs no further warning, and returns whether that is new. */
    public boolean settle(String subject) {
        return settled.add(subject);
    }

    /** Declares that the program reads the settings by rules of its own, and reports those that it ignores. */
    public void claim() {
        isClaimed = true;
    }

    /** {@return whether the program has called {@link #claim}} */
    public boolean isClaimed() {
        return isClaimed;
    }

    /** Records that the application may read the HTTP settings after its node has started. */
    public void expectHttp() {
        expectsHttp = true;
    }

    /** {@return whether {@link #expectHttp} was called} */
    public boolean expectsHttp() {
        return expectsHttp;
    }
}
