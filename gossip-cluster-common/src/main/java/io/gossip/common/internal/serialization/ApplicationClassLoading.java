/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import java.lang.ref.WeakReference;
import java.util.Objects;
import java.util.concurrent.Callable;

/** Gives deserialization access to the application's classes, which may have another loader than this library. */
final class ApplicationClassLoading {
    static final ClassLoader LIBRARY_LOADER = Objects.requireNonNullElseGet(
            ApplicationClassLoading.class.getClassLoader(), ClassLoader::getSystemClassLoader);

    /** Every read of a session asks for the same class, and a lookup is a call into the JVM. Weak, to allow unloading. */
    private static volatile WeakReference<Class<?>> latest = new WeakReference<>(Object.class);

    private ApplicationClassLoading() {}

    /** Loads a class without initializing it, so that none of its code runs before the filter has seen it. */
    static Class<?> load(String name, ClassLoader loader) throws ClassNotFoundException {
        Class<?> known = latest.get();
        if (known != null && loader.equals(known.getClassLoader()) && name.equals(known.getName())) {
            return known; // a loader resolves a name to the class that it has defined
        }
        try {
            Class<?> type = Class.forName(name, false, loader);
            if (loader.equals(type.getClassLoader())) {
                latest = new WeakReference<>(type);
            }
            return type;
        } catch (ClassNotFoundException unknown) {
            return Class.forName(name, false, LIBRARY_LOADER);
        }
    }

    /** Runs a task with a context class loader. Classes such as vertx-web's session use it to load what they contain. */
    static <T> T callWith(ClassLoader loader, Callable<T> task) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return task.call();
        } finally {
            thread.setContextClassLoader(previous);
        }
    }
}
