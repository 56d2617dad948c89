/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.agent;

import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Shows {@link FailureHooks} what the statements of test code read, and which of them check or recover. A class file does not mark
 * statements, so one ends where its result is discarded or stored, or where a jump leads to a new line. A primitive local variable does
 * not end it, because nothing else could trace that value to the check that follows.
 *
 * @param tests the directory or jar of the test code
 */
record TestPatch(ProtectionDomain tests) implements Patch {
    // These match "owner.method".
    private static final String FUTURE = "io/vertx/core/(\\w*Future|AsyncResult)\\.";
    private static final String STAGE = "java/util/concurrent/(\\w*Future|CompletionStage)\\.";
    private static final Pattern CHECKS = Pattern.compile(".*\\.assert.*|(org/assertj|io/kotest/matchers)/.*");
    private static final Pattern FAILS = Pattern.compile(".*Assert\\w*\\.fail|.*\\.failNow|.*/AssertionError\\.<init>");
    private static final Pattern ASKS_FOR_FAILURE = Pattern.compile(
            FUTURE + "(failed|cause)|" + STAGE + "(get|join)|.*\\.(isCompletedExceptionally|failsWithin)");
    private static final Pattern RECOVERS =
            Pattern.compile(FUTURE + "(recover|otherwise.*|transform|compose)|" + STAGE + "(exceptionally|handle).*");
    private static final Pattern CHAINS =
            Pattern.compile(STAGE + "(then|when|exceptionally|handle|run|supply|accept|apply).*");

    /** Matches the owner and the descriptor of an assertion whose last argument is its message. */
    private static final Pattern HAS_MESSAGE =
            Pattern.compile("org/junit/jupiter/api/Assertions\\..*/(String|Supplier);\\).*");

    /** Compilers put these into the middle of a statement. */
    private static final Pattern IMPLICIT = Pattern.compile(".*\\.(<init>|requireNonNull)|kotlin/jvm/internal/.*");

    private static final Set<String> FAILURES_OF_STAGES =
            Set.of("java/util/concurrent/CompletionException", "java/util/concurrent/ExecutionException");
    private static final List<String> MARKERS = List.of("io/vertx/", "io/gossip/", "Throwable", "concurrent/Complet");
    private static final String BUILDER = "java/lang/StringBuilder";
    private static final String LOAD_PROBES = "$jacocoInit";
    private static final String HOOKS = Type.getInternalName(FailureHooks.class);

    @Override
    public boolean covers(String className, @Nullable ProtectionDomain domain) {
        return tests.equals(domain) && !className.startsWith("io/gossip/junit/internal/");
    }

    @Override
    public List<String> markers() {
        return MARKERS;
    }

    @Override
    public MethodVisitor rewrite(String method, MethodVisitor next) {
        return method.startsWith("<") || method.equals(LOAD_PROBES) ? next : new Statements(next);
    }

    private static final class Statements extends MethodVisitor {
        /** Where the code continues if an {@code assert} statement, or an {@code if} around a {@code fail}, has passed, and its {@link #asksForSuccess}. */
        private final Map<Label, Boolean> passed = new HashMap<>();

        /** A frame names an object under construction by the label of its allocation, and a hook may come between the two. */
        private final Map<Object, Object> allocations = new HashMap<>();

        /** The value of {@link #reads} at each variable that the code has loaded since the last frame. An operand begins with one. */
        private final List<Integer> operands = new ArrayList<>();

        private int reads;
        private int readsBeforeBuilder = -1;

        /** The value of {@link #reads} before the concatenation or lambda that may be a message; otherwise negative. */
        private int messageStart = -1;

        /** Where the code continues after a probe that JaCoCo has put on a branch, which it inverts for that. */
        private @Nullable Label afterProbe;

        private boolean isLoadingProbes;
        private int probesVariable = -1;
        private boolean isAtProbe;
        private boolean isAtAlternative;
        private boolean asksForResult;
        private Label position = new Label();
        private @Nullable Label lineStart;
        private @Nullable Label lastJump;
        private boolean isAfterImplicitCall;
        private boolean asksForSuccess;
        private int underConstruction;

        Statements(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitLabel(Label label) {
            position = label;
            super.visitLabel(label);
        }

        @Override
        public void visitLineNumber(int line, Label start) {
            lineStart = start;
            super.visitLineNumber(line, start);
        }

        @Override
        public void visitJumpInsn(int opcode, Label target) {
            afterProbe = opcode == Opcodes.GOTO && isAtProbe ? lastJump : null;
            lastJump = opcode == Opcodes.GOTO && afterProbe == null ? null : target;
            isAtProbe = false;
            super.visitJumpInsn(opcode, target);
        }

        @Override
        public void visitFrame(int type, int localCount, Object[] locals, int stackCount, Object[] stack) {
            super.visitFrame(type, localCount, relabel(locals), stackCount, relabel(stack));
            if (stackCount == 1 && FAILURES_OF_STAGES.contains(stack[0].toString())) { // a catch block
                showTopOfStack("expected");
            }
            if (passed.containsKey(position)) {
                check(passed.get(position));
            }
            operands.clear();
            readsBeforeBuilder = -1;
            messageStart = -1;
            isAtAlternative = !position.equals(afterProbe) && lastJump != null && !position.equals(lastJump);
            if (stackCount == 0 && position.equals(lineStart)) {
                if (position.equals(afterProbe)) {
                    call("statementEnded");
                } else {
                    endStatement();
                }
            }
        }

        private Object[] relabel(Object[] types) {
            return Arrays.stream(types)
                    .map(type -> allocations.getOrDefault(type, type))
                    .toArray();
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            if (opcode == Opcodes.NEW) {
                Label allocation = new Label();
                super.visitLabel(allocation);
                allocations.putIfAbsent(position, allocation);
                underConstruction++;
                if (type.equals(BUILDER)) {
                    readsBeforeBuilder = reads;
                }
            }
            super.visitTypeInsn(opcode, type);
        }

        @Override
        public void visitVarInsn(int opcode, int index) {
            super.visitVarInsn(opcode, index);
            if (isLoadingProbes || index == probesVariable) { // coverage must not change a verdict
                isLoadingProbes = false;
                probesVariable = index;
                return;
            }
            isAtAlternative = false;
            operands.add(reads);
            if (opcode == Opcodes.ALOAD && underConstruction == 0) { // no method may get an unfinished object
                showTopOfStack("read");
            } else if (opcode == Opcodes.ASTORE) {
                endStatement();
            }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            super.visitFieldInsn(opcode, owner, name, descriptor);
            if (opcode == Opcodes.GETSTATIC) {
                operands.add(reads);
            }
            if (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC) {
                endStatement();
            } else if (isReference(Type.getType(descriptor))) {
                showTopOfStack("read");
            }
        }

        @Override
        public void visitInsn(int opcode) {
            boolean discards = (opcode == Opcodes.POP || opcode == Opcodes.POP2) && !isAfterImplicitCall;
            if (discards || opcode == Opcodes.RETURN || opcode == Opcodes.ARETURN) {
                endStatement();
            }
            if (opcode == Opcodes.ICONST_1 && isAtAlternative && (asksForSuccess || asksForResult)) {
                call("statementEnded"); // the "true" of a condition such as succeeded() || failed(), which accepts a
                // success too
            }
            isAtAlternative = false;
            isAtProbe = opcode == Opcodes.BASTORE && probesVariable >= 0;
            super.visitInsn(opcode);
            if (opcode == Opcodes.AALOAD) {
                showTopOfStack("read");
            }
        }

        @Override
        public void visitLdcInsn(Object value) {
            messageStart = -1;
            isLoadingProbes = value instanceof ConstantDynamic constant
                    && constant.getName().equals("$jacocoData");
            super.visitLdcInsn(value);
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
            int first = operands.size() - Type.getArgumentTypes(descriptor).length;
            messageStart = first >= 0 && first < operands.size() ? operands.get(first) : -1;
            for (Object argument : arguments) {
                if (argument instanceof Handle method && is(ASKS_FOR_FAILURE, method.getOwner(), method.getName())) {
                    askForFailure(true);
                }
            }
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            Type result = Type.getReturnType(descriptor);
            int arguments = Type.getArgumentTypes(descriptor).length;
            boolean checks = is(CHECKS, owner, name);
            boolean recovers = is(RECOVERS, owner, name) && !(name.equals("compose") && arguments == 1);
            isAfterImplicitCall = is(IMPLICIT, owner, name);
            asksForSuccess |= name.equals("succeeded"); // outside a check, it only selects the successes
            asksForResult |= name.equals("result");
            if (name.equals("<init>")) {
                underConstruction--;
            }
            if (lastJump != null && is(FAILS, owner, name)) {
                passed.put(lastJump, asksForSuccess);
            }
            if (is(ASKS_FOR_FAILURE, owner, name) && !name.equals("cause")) { // the cause is read as a result
                askForFailure(false);
            }
            if (messageStart >= 0 && is(HAS_MESSAGE, owner, descriptor)) {
                super.visitLdcInsn(reads - messageStart);
                call("described", "(I)V");
            }
            messageStart = owner.equals(BUILDER) && name.equals("toString") ? readsBeforeBuilder : -1;
            isLoadingProbes = name.equals(LOAD_PROBES);
            if (checks) {
                check(asksForSuccess);
            }
            if (recovers) {
                copyReceiver(arguments);
            }
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            if (recovers) {
                super.visitInsn(Opcodes.DUP_X1);
                call("recovered", "(Ljava/lang/Object;Ljava/lang/Object;)V");
            }
            if (isReference(result)) {
                // Whether a task of the common pool has failed by now depends on the machine.
                boolean isPooled = name.endsWith("Async") && !descriptor.contains("/Executor;");
                showTopOfStack(is(CHAINS, owner, name) && !isPooled ? "chained" : "read");
                if (checks) { // assertThrows reads during the call
                    call("checked");
                }
            } else if (result.equals(Type.VOID_TYPE) && !isAfterImplicitCall) {
                endStatement();
            }
        }

        /** Duplicates the value below at most two references. */
        private void copyReceiver(int arguments) {
            List<Integer> opcodes = switch (arguments) {
                case 0 -> List.of(Opcodes.DUP);
                case 1 -> List.of(Opcodes.SWAP, Opcodes.DUP_X1, Opcodes.SWAP);
                default -> List.of(Opcodes.DUP2_X1, Opcodes.POP2, Opcodes.DUP_X2, Opcodes.DUP_X2, Opcodes.POP);
            };
            opcodes.forEach(super::visitInsn);
        }

        private void check(boolean ofSuccess) {
            if (ofSuccess) {
                askForFailure(false);
            }
            call("checked");
        }

        private void askForFailure(boolean ofElements) {
            super.visitInsn(ofElements ? Opcodes.ICONST_1 : Opcodes.ICONST_0);
            call("askedForFailure", "(Z)V");
        }

        private void endStatement() {
            asksForResult = false;
            readsBeforeBuilder = -1;
            lastJump = null;
            asksForSuccess = false;
            call("statementEnded");
        }

        private void showTopOfStack(String hook) {
            reads++;
            super.visitInsn(Opcodes.DUP);
            call(hook, "(Ljava/lang/Object;)V");
        }

        private void call(String hook) {
            call(hook, "()V");
        }

        private void call(String hook, String descriptor) {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, hook, descriptor, false);
        }

        private static boolean is(Pattern kind, String owner, String method) {
            return kind.matcher(owner + "." + method).matches();
        }

        private static boolean isReference(Type type) {
            return type.getSort() == Type.OBJECT || type.getSort() == Type.ARRAY;
        }
    }
}
