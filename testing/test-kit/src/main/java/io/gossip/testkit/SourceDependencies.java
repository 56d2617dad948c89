/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the types that the main sources of a module import or name in full, for architecture tests. */
public final class SourceDependencies {
    private static final Path SOURCES = Path.of("src", "main", "java");
    private static final Pattern STRING_OR_COMMENT =
            Pattern.compile("\"(?:\\\\.|[^\"\\\\\\n])*+\"|/\\*.*?\\*/|//[^\\n]*", Pattern.DOTALL);
    private static final Pattern QUALIFIED_TYPE = Pattern.compile("\\b(?:io|java)(?:\\.[a-z]\\w*)+\\.[A-Z]\\w*");

    /**
     * A use of one top-level type by another.
     *
     * @param from the qualified name of the user
     * @param to the qualified name of the type that it uses
     */
    public record Dependency(String from, String to) {
        public String fromPackage() {
            return from.substring(0, from.lastIndexOf('.'));
        }

        public String toPackage() {
            return to.substring(0, to.lastIndexOf('.'));
        }
    }

    private SourceDependencies() {}

    /** Returns the dependencies of the module in the working directory on {@code io.*} and {@code java.*} types. */
    public static List<Dependency> ofCurrentModule() {
        List<Dependency> dependencies = new ArrayList<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(SourceDependencies::declaresType).toList()) {
                String from = SOURCES.relativize(file)
                        .toString()
                        .replaceFirst("\\.java$", "")
                        .replaceAll("[/\\\\]", ".");
                String code = STRING_OR_COMMENT.matcher(Files.readString(file)).replaceAll(" ");
                QUALIFIED_TYPE
                        .matcher(code)
                        .results()
                        .forEach(type -> dependencies.add(new Dependency(from, type.group())));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return dependencies;
    }

    private static boolean declaresType(Path file) {
        return file.toString().endsWith(".java") && !file.toString().endsWith("-info.java");
    }
}
