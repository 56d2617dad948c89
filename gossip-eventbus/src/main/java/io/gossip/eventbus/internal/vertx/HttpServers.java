/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.vertx;

import io.vertx.core.http.HttpServer;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells whether a server has closed. The type that has this method differs between the versions of Vert.x. */
public final class HttpServers {
    private static final ClassValue<Optional<Method>> ACCESSORS = new ClassValue<>() {
        @Override
        protected Optional<Method> computeValue(Class<?> type) {
            // The module path hides the class, but not the internal interface of later versions.
            return Stream.concat(Arrays.stream(type.getInterfaces()), Stream.of(type))
                    .flatMap(owner -> Arrays.stream(owner.getMethods()))
                    .filter(method -> method.getName().equals("isClosed") && method.getParameterCount() == 0)
                    .filter(Method::trySetAccessible)
                    .findFirst();
        }
    };

    private HttpServers() {}

    /** {@return whether a server is known to have closed} */
    public static boolean isClosed(HttpServer server) {
        Method accessor = ACCESSORS.get(server.getClass()).orElse(null);
        try {
            return accessor != null && Boolean.TRUE.equals(accessor.invoke(server));
        } catch (ReflectiveOperationException hidden) {
            return false;
        }
    }
}
