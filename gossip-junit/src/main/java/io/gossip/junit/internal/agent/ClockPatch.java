/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.agent;

import java.security.ProtectionDomain;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Sends the reads of the system clock through {@link ClockHooks}. It changes the callers, because the methods of the clock are native. */
enum ClockPatch implements Patch {
    /**
     * The session handler of Vert.x Web retries with timers until the system clock has advanced. It shows these times to nobody, so they
     * can be virtual in every test.
     */
    SESSION_RETRIES,
    /** The application and its libraries. */
    APPLICATION;

    private static final String SESSION_HANDLER = "io/vertx/ext/web/handler/impl/SessionHandlerImpl";

    /** These outlive a test, or have their own virtual clock. Vert.x reloads the host names of a simulation by the real one. */
    private static final Pattern KEEP_REAL_TIME = Pattern.compile(
            "io/gossip/junit/internal/|io/netty/|io/vertx/core/dns/|ch/qos/logback/|net/bytebuddy/|jdk/|(com/)?sun/|com/intellij/"
                    + "|org/(junit|gradle|jacoco|objectweb|slf4j|apache/logging|apache/maven)/");

    private static final List<String> MARKERS = List.of(
            "currentTimeMillis",
            "nanoTime",
            "\3now",
            "\16java/util/Date",
            "java/time/Clock",
            "java/time/InstantSource");
    private static final Set<String> REPLACED = Set.of(
            "java/lang/System.currentTimeMillis()J",
            "java/lang/System.nanoTime()J",
            "java/time/Instant.now()Ljava/time/Instant;");
    private static final String HOOKS = Type.getInternalName(ClockHooks.class);

    @Override
    public boolean covers(String className, @Nullable ProtectionDomain domain) {
        return this == SESSION_RETRIES
                ? className.equals(SESSION_HANDLER)
                : !KEEP_REAL_TIME.matcher(className).lookingAt();
    }

    @Override
    public List<String> markers() {
        return MARKERS;
    }

    @Override
    public MethodVisitor rewrite(String method, MethodVisitor next) {
        return new Reads(next);
    }

    private final class Reads extends MethodVisitor {
        Reads(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (REPLACED.contains(owner + "." + name + descriptor)) {
                boolean isRetry = ClockPatch.this == SESSION_RETRIES && name.equals("currentTimeMillis");
                hook(isRetry ? "retryMillis" : name, descriptor);
            } else if (owner.equals("java/util/Date") && name.equals("<init>") && descriptor.equals("()V")) {
                hook("currentTimeMillis", "()J");
                super.visitMethodInsn(opcode, owner, name, "(J)V", false);
            } else if (owner.startsWith("java/time/") && name.equals("now")) {
                // The call stays, because other tests may mock it.
                super.visitInsn(descriptor.startsWith("()") ? Opcodes.ACONST_NULL : Opcodes.DUP);
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
                hook("correct", "(Ljava/lang/Object;Ljava/lang/Object;)Ljava/lang/Object;");
                super.visitTypeInsn(Opcodes.CHECKCAST, owner);
            } else if ((owner.equals("java/time/Clock") || owner.equals("java/time/InstantSource"))
                    && (name.equals("millis") || name.equals("instant"))
                    && opcode != Opcodes.INVOKESPECIAL) {
                hook(name, descriptor.replace("()", "(Ljava/time/InstantSource;)"));
            } else {
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            }
        }

        /** Changes method references, except serializable ones, which are deserialized by the name of their method. */
        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            Object[] changed = arguments.clone();
            if (bootstrap.getName().equals("metafactory")
                    && arguments[1] instanceof Handle target
                    && REPLACED.contains(target.getOwner() + "." + target.getName() + target.getDesc())) {
                changed[1] = new Handle(Opcodes.H_INVOKESTATIC, HOOKS, target.getName(), target.getDesc(), false);
            }
            super.visitInvokeDynamicInsn(name, descriptor, bootstrap, changed);
        }

        private void hook(String name, String descriptor) {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, name, descriptor, false);
        }
    }
}
