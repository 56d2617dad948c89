/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.agent;

import java.security.ProtectionDomain;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Shows {@link FailureHooks} what Vert.x and gossip catch. They run the application's code in many places, and pass what it throws to a
 * logger, a future or a handler. The application can replace or ignore each of those, but the catch block always runs.
 * It also shows the outcomes that {@code VertxTestContext} expects to be failures.
 */
enum CatchPatch implements Patch {
    INSTANCE;

    private static final Pattern LIBRARIES = Pattern.compile(
            "io/vertx/(?!example)|io/gossip/(cluster|common|consistent|eventbus|messaging|transport|web)/");
    private static final Set<String> CAUGHT =
            Set.of("java/lang/Throwable", "java/lang/Error", "java/lang/AssertionError");
    private static final String HOOKS = Type.getInternalName(FailureHooks.class);
    private static final String OF_THROWABLE = "(Ljava/lang/Throwable;)V";
    private static final Pattern EXPECTING = Pattern.compile("lambda\\$(failing|failingThenComplete|assertFailure)\\$");

    /** The length before a name tells a class constant from a descriptor. */
    private static final List<String> MARKERS =
            List.of("\23java/lang/Throwable", "java/lang/Error", "java/lang/AssertionError", "reportException");

    @Override
    public boolean covers(String className, @Nullable ProtectionDomain domain) {
        return LIBRARIES.matcher(className).lookingAt();
    }

    @Override
    public List<String> markers() {
        return MARKERS;
    }

    @Override
    public MethodVisitor rewrite(String method, MethodVisitor next) {
        return new Catches(next, EXPECTING.matcher(method).lookingAt());
    }

    private static final class Catches extends MethodVisitor {
        private final Set<Label> handlers = new HashSet<>();
        private final boolean expectsFailure;
        private boolean isAtHandler;

        Catches(MethodVisitor next, boolean expectsFailure) {
            super(Opcodes.ASM9, next);
            this.expectsFailure = expectsFailure;
        }

        @Override
        public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
            if (type != null && CAUGHT.contains(type)) {
                handlers.add(handler);
            }
            super.visitTryCatchBlock(start, end, handler, type);
        }

        @Override
        public void visitLabel(Label label) {
            isAtHandler = handlers.contains(label);
            super.visitLabel(label);
        }

        /** A catch block begins with a label and a frame. */
        @Override
        public void visitFrame(int type, int localCount, Object[] locals, int stackCount, Object[] stack) {
            super.visitFrame(type, localCount, locals, stackCount, stack);
            if (isAtHandler) {
                showTopOfStack("caught");
            }
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (expectsFailure && owner.equals("io/vertx/core/AsyncResult") && descriptor.equals("()Z")) {
                super.visitInsn(Opcodes.DUP);
                super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "expected", "(Ljava/lang/Object;)V", false);
            }
            if (name.equals("reportException") && descriptor.equals(OF_THROWABLE) && owner.contains("Context")) {
                showTopOfStack("unhandled");
            }
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }

        private void showTopOfStack(String hook) {
            super.visitInsn(Opcodes.DUP);
            super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, hook, OF_THROWABLE, false);
        }
    }
}
