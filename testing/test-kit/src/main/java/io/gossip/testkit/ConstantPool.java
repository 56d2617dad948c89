/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the dependencies that ArchUnit misses. If a class uses only a constant of another class, the compiler inlines the value, and the
 * other class appears nowhere but in the constant pool of the class file.
 */
public final class ConstantPool {
    /** Excludes {@code java.lang.invoke}, to which the compiler refers for every lambda and string concatenation. */
    private static final Pattern CLASS_NAME =
            Pattern.compile("(?!java/lang/invoke/)(?:io|java)(?:/[a-z]\\w*)+/[A-Z]\\w*");

    private ConstantPool() {}

    /** Returns the top-level {@code io.*} and {@code java.*} classes that a class refers to, including itself. */
    public static Stream<String> classesOf(String className) {
        String file = "/" + className.replace('.', '/') + ".class";
        try (InputStream in = Objects.requireNonNull(ConstantPool.class.getResourceAsStream(file), file)) {
            return CLASS_NAME
                    .matcher(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1))
                    .results()
                    .map(name -> name.group().replace('/', '.'));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the packages of {@link #classesOf}. */
    static Stream<String> packagesOf(String className) {
        return classesOf(className).map(name -> name.substring(0, name.lastIndexOf('.')));
    }
}
