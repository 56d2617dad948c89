/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.ClusterSerializable;
import java.io.ObjectInputFilter;
import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.Optional;

/**
 * Writes and reads {@link ClusterSerializable} objects. The class name comes from the network, so the JVM's deserialization filter
 * decides on the class before it is initialized, as it does for Java serialization.
 *
 * <p>This is the hot path of web sessions. A write therefore checks the class, but does not read the content back.
 */
final class ClusterSerializableCodec {
    private static final int INITIAL_BUFFER_BYTES = 2048;

    private static final String NO_CONSTRUCTOR = "needs an accessible constructor without parameters"
            + " (on the module path, open its package to io.gossip.common)";

    private static final ClassValue<Optional<Constructor<?>>> CONSTRUCTORS = new ClassValue<>() {
        @Override
        protected Optional<Constructor<?>> computeValue(Class<?> type) {
            try {
                Constructor<?> constructor = type.getDeclaredConstructor();
                return !type.isHidden() && constructor.trySetAccessible() ? Optional.of(constructor) : Optional.empty();
            } catch (NoSuchMethodException missing) {
                return Optional.empty();
            }
        }
    };

    /** Whether the constructor has worked once. A failure throws, and so is not cached. */
    private static final ClassValue<Boolean> INSTANTIABLE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            Optional<Constructor<?>> constructor = CONSTRUCTORS.get(type);
            try {
                return constructor.isPresent()
                        && type.isInstance(constructor.get().newInstance());
            } catch (ReflectiveOperationException failure) {
                throw new IllegalStateException(failure);
            }
        }
    };

    private ClusterSerializableCodec() {}

    static Buffer write(ClusterSerializable object, boolean checkReadable) {
        Buffer content = Buffer.buffer(INITIAL_BUFFER_BYTES);
        try {
            object.writeToBuffer(content);
        } catch (RuntimeException | StackOverflowError failure) {
            throw SerializationExceptionFactory.notWritable(
                    object,
                    "its writeToBuffer method threw " + SerializationCauseRedactor.describe(failure)
                            + ". Check that method and the values that the object contains",
                    failure);
        }
        if (checkReadable) {
            checkReadable(object, content.length());
        }
        return content;
    }

    private static void checkReadable(ClusterSerializable object, int contentBytes) {
        if (!isAllowed(object.getClass(), contentBytes)) {
            throw SerializationExceptionFactory.notWritable(
                    object,
                    SerializationExceptionFactory.rejectedByFilter("it")
                            + ". Allow the class in that filter on every member",
                    null);
        }
        boolean isInstantiable;
        try {
            isInstantiable = INSTANTIABLE.get(object.getClass());
        } catch (IllegalStateException failure) {
            throw SerializationExceptionFactory.notWritable(
                    object,
                    "its constructor without parameters failed. Correct it, because every reader calls it",
                    failure.getCause());
        }
        if (!isInstantiable) {
            throw SerializationExceptionFactory.notWritable(
                    object, "a ClusterSerializable class " + NO_CONSTRUCTOR, null);
        }
    }

    static Object read(String className, Buffer content, ClassLoader loader) {
        Constructor<?> constructor = constructor(className, content.length(), loader);
        try {
            return ApplicationClassLoading.callWith(loader, () -> {
                ClusterSerializable object = (ClusterSerializable) constructor.newInstance();
                if (className.equals(UnreadableSessions.SESSION_CLASS)) {
                    BoundedBuffer.read(content, bounded -> object.readFromBuffer(0, bounded));
                } else {
                    object.readFromBuffer(0, content);
                }
                return object;
            });
        } catch (Exception | LinkageError | StackOverflowError failure) {
            throw notReadable(className, failure);
        }
    }

    static IllegalStateException notReadable(String className, Throwable failure) {
        Throwable cause = SerializationCauseRedactor.rootCause(failure);
        return SerializationExceptionFactory.notReadable(
                failedReader(cause, className) + " threw " + SerializationCauseRedactor.describe(cause), failure);
    }

    /** {@return the innermost class that was being read, such as that of a session attribute} */
    private static String failedReader(Throwable failure, String outermost) {
        return Arrays.stream(failure.getStackTrace())
                .filter(frame -> frame.getMethodName().equals("readFromBuffer"))
                .map(StackTraceElement::getClassName)
                .findFirst()
                .orElse(outermost);
    }

    private static Constructor<?> constructor(String className, int contentBytes, ClassLoader loader) {
        try {
            Class<?> type = ApplicationClassLoading.load(className, loader);
            if (!ClusterSerializable.class.isAssignableFrom(type)) {
                throw SerializationExceptionFactory.notReadable(className + " is not ClusterSerializable", null);
            }
            if (!isAllowed(type, contentBytes)) {
                throw SerializationExceptionFactory.notReadable(
                        SerializationExceptionFactory.rejectedByFilter(className), null);
            }
            return CONSTRUCTORS
                    .get(type)
                    .orElseThrow(
                            () -> SerializationExceptionFactory.notReadable(className + " " + NO_CONSTRUCTOR, null));
        } catch (ClassNotFoundException | LinkageError failure) {
            throw SerializationExceptionFactory.notReadable(SerializationCauseRedactor.describe(failure), failure);
        }
    }

    // Not cached: the filter can be installed late, and a factory can choose one per thread.
    private static boolean isAllowed(Class<?> type, int contentBytes) {
        try {
            // This is how a new ObjectInputStream obtains its filter.
            ObjectInputFilter filter = ObjectInputFilter.Config.getSerialFilterFactory()
                    .apply(null, ObjectInputFilter.Config.getSerialFilter());
            if (filter == null) {
                return true;
            }
            ObjectInputFilter.Status status = filter.checkInput(new SingleObject(type, -1, 1, 1, contentBytes));
            return status == ObjectInputFilter.Status.ALLOWED || status == ObjectInputFilter.Status.UNDECIDED;
        } catch (RuntimeException filterFailed) {
            return false;
        }
    }

    private record SingleObject(Class<?> serialClass, long arrayLength, long depth, long references, long streamBytes)
            implements ObjectInputFilter.FilterInfo {}
}
