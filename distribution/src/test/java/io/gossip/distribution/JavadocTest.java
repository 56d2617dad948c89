/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class JavadocTest {
    @Test
    void allPublicTypesAndMethodsHaveJavadoc() throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        JavacTask task = (JavacTask) compiler.getTask(
                null,
                null,
                null,
                null,
                null,
                compiler.getStandardFileManager(null, null, null).getJavaFileObjectsFromPaths(sourcesWithAnApi()));
        MissingJavadocScanner scanner = new MissingJavadocScanner(DocTrees.instance(task));
        for (CompilationUnitTree file : task.parse()) {
            if (!String.valueOf(file.getPackageName()).contains(".internal")) {
                scanner.scan(file, null);
            }
        }
        assertThat(scanner.found).isEmpty();
        assertThat(scanner.checked).isGreaterThan(500);
    }

    private static List<Path> sourcesWithAnApi() throws IOException {
        try (Stream<Path> files = Files.find(
                SourceTree.path("."),
                20,
                (file, about) ->
                        file.toString().matches(".*/gossip-(?!cli)[a-z-]+/src/main/java/.*[a-z]/[A-Z]\\w+\\.java"))) {
            return files.toList();
        }
    }

    /** Finds public classes and methods without a comment. */
    private static final class MissingJavadocScanner extends TreePathScanner<Void, Void> {
        private final DocTrees comments;
        private final TreeSet<String> found = new TreeSet<>();
        private int checked;

        MissingJavadocScanner(DocTrees comments) {
            this.comments = comments;
        }

        @Override
        public Void visitClass(ClassTree type, Void nothing) {
            if (isPublic(type.getModifiers())) {
                check(type.getSimpleName().toString());
                super.visitClass(type, null);
            }
            return null;
        }

        @Override
        public Void visitMethod(MethodTree method, Void nothing) {
            boolean isOfRecord = getCurrentPath().getParentPath().getLeaf().getKind() == Tree.Kind.RECORD;
            boolean isConstructor =
                    method.getName().contentEquals("<init>"); // the record's Javadoc describes its components
            if (isPublic(method.getModifiers())
                    && !(isOfRecord && isConstructor)
                    && !method.getModifiers().getAnnotations().toString().contains("@Override")) {
                check(method.getName().toString());
            }
            return null;
        }

        private void check(String name) {
            checked++;
            if (comments.getDocComment(getCurrentPath()) == null) {
                found.add(getCurrentPath().getCompilationUnit().getSourceFile().getName() + ": " + name);
            }
        }

        private static boolean isPublic(ModifiersTree modifiers) {
            return modifiers.getFlags().contains(Modifier.PUBLIC);
        }
    }
}
