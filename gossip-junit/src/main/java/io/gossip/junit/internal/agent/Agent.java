/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.agent;

import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Applies a {@link Patch} to the classes of this JVM, both the loaded and the future ones. A patch stays, but its hooks act only on the
 * thread of a cluster test. The classes of the JDK are never changed.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class Agent implements ClassFileTransformer {
    private static final int VERSION_OFFSET = 6;
    private static final Set<Patch> APPLIED = new HashSet<>();

    private final Patch patch;

    private Agent(Patch patch) {
        this.patch = patch;
    }

    /**
     * Applies the patches of every cluster test.
     *
     * @throws IllegalStateException if the JVM allows no agent
     */
    public static synchronized void install() {
        apply(CatchPatch.INSTANCE);
        apply(ClockPatch.SESSION_RETRIES);
    }

    /**
     * Makes {@link ClockHooks} effective in the application and its libraries.
     *
     * @throws IllegalStateException if the JVM allows no agent
     */
    public static synchronized void installClock() {
        install(); // the patch of the session handler must come first
        apply(ClockPatch.APPLICATION);
    }

    /** Patches the directory or jar of a test class, unless {@link #install} has failed. */
    public static synchronized void watch(Class<?> test) {
        if (APPLIED.contains(CatchPatch.INSTANCE)) {
            apply(new TestPatch(test.getProtectionDomain()));
        }
    }

    private static void apply(Patch patch) {
        if (APPLIED.contains(patch)) {
            return;
        }
        try {
            Instrumentation jvm = ByteBuddyAgent.install();
            Agent agent = new Agent(patch);
            // Loads the classes of the transformer, which must not be loaded from within itself.
            agent.rewrite(read(Agent.class));
            jvm.addTransformer(agent, true);
            retransform(
                    jvm,
                    Arrays.stream(jvm.getAllLoadedClasses())
                            .filter(type -> jvm.isModifiableClass(type)
                                    && agent.covers(
                                            type.getClassLoader(),
                                            type.getName().replace('.', '/'),
                                            type.getProtectionDomain())
                                    && agent.concerns(read(type)))
                            .toArray(Class<?>[]::new));
            APPLIED.add(patch);
        } catch (UnmodifiableClassException | RuntimeException | LinkageError failure) {
            throw new IllegalStateException(
                    "gossip-junit cannot install its Java agent: " + failure
                            + ". Run the tests on a JDK with -XX:+EnableDynamicAgentLoading,"
                            + " or pass the jar of net.bytebuddy:byte-buddy-agent with -javaagent",
                    failure);
        }
    }

    /** {@return the class file; empty for a generated class} */
    private static byte[] read(Class<?> type) {
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return file == null ? new byte[0] : file.readAllBytes();
        } catch (IOException closedLoader) {
            return new byte[0];
        }
    }

    /** The JVM rejects all classes if one has failed to link or to initialize, for example without an optional library. */
    private static void retransform(Instrumentation jvm, Class<?>[] types) throws UnmodifiableClassException {
        try {
            jvm.retransformClasses(types);
        } catch (LinkageError | InternalError rejected) {
            if (types.length == 1) {
                VertxAwareLoggerFactory.of(Agent.class).log(Level.DEBUG, "The JVM cannot change " + types[0], rejected);
                return;
            }
            retransform(jvm, Arrays.copyOfRange(types, 0, types.length / 2));
            retransform(jvm, Arrays.copyOfRange(types, types.length / 2, types.length));
        }
    }

    private boolean covers(@Nullable ClassLoader loader, String name, @Nullable ProtectionDomain domain) {
        for (ClassLoader next = loader; next != null; next = next.getParent()) {
            if (next.equals(Agent.class.getClassLoader())) { // otherwise, the class would not find the hooks
                return patch.covers(name, domain);
            }
        }
        return false;
    }

    private boolean concerns(byte[] file) {
        String text = new String(file, StandardCharsets.ISO_8859_1);
        for (String marker : patch.markers()) {
            if (text.contains(marker)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> loaded,
            @Nullable ProtectionDomain domain,
            byte[] file) {
        try {
            return name != null && covers(loader, name, domain) && concerns(file) ? rewrite(file) : null;
        } catch (RuntimeException | LinkageError failure) { // the JVM would ignore it
            VertxAwareLoggerFactory.of(Agent.class)
                    .log(Level.WARNING, "gossip-junit cannot instrument " + name, failure);
            return null;
        }
    }

    private byte[] rewrite(byte[] file) {
        // ASM rejects a version that is newer than itself, although the patches do not depend on it.
        ByteBuffer copy = ByteBuffer.wrap(file.clone());
        short version = copy.getShort(VERSION_OFFSET);
        ClassReader reader = new ClassReader(copy.putShort(VERSION_OFFSET, (short) Math.min(version, Opcodes.V17))
                .array());
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new Methods(writer), 0);
        return ByteBuffer.wrap(writer.toByteArray())
                .putShort(VERSION_OFFSET, version)
                .array();
    }

    private final class Methods extends ClassVisitor {
        Methods(ClassVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] thrown) {
            return patch.rewrite(name, super.visitMethod(access, name, descriptor, signature, thrown));
        }
    }
}
