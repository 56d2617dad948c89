/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import java.util.Objects;
import java.util.concurrent.Callable;

/** Gives deserialization access to the application's classes, which may have another loader than this library. */
final class ApplicationClassLoading {
    static final ClassLoader LIBRARY_LOADER = Objects.requireNonNullElseGet(
            ApplicationClassLoading.class.getClassLoader(), ClassLoader::getSystemClassLoader);

    private ApplicationClassLoading() {}

    /** Loads a class without initializing it, so that none of its code runs before the filter has seen it. */
    static Class<?> load(String name, ClassLoader loader) throws ClassNotFoundException {
        try {
            return Class.forName(name, false, loader);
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
