/* SPDX-License-Identifier: Apache-2.0 */
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets the compilations in one JVM share the classes of their plugins. By default, javac loads Error Prone anew for each compilation, so
 * the JVM interprets and compiles it twice for each module.
 *
 * <p>The profile "lint" names this class in {@code -XDprocloader}, and {@code .ci/run} puts it on the boot class path. Without it, javac
 * uses its own loader.
 */
public final class SharedProcessorLoader extends ClassLoader {
    private static final Map<String, ClassLoader> BY_PATH = new ConcurrentHashMap<>();

    public SharedProcessorLoader(URL[] path, ClassLoader parent) {
        super(BY_PATH.computeIfAbsent(Arrays.toString(path), key -> new URLClassLoader(path, parent)));
    }
}
