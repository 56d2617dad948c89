/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads {@link java.io.Serializable} objects. A stream is preceded by one byte for its kind.
 *
 * <p>Only deserialization can tell whether an object graph is within the limits, passes the filter and has the constructors that
 * it needs. A write therefore reads its own stream back once.
 */
final class JavaSerializableCodec {
    private JavaSerializableCodec() {}

    static byte[] write(byte kind, Object object, boolean checkReadable) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(kind);
        KnownClasses written = new KnownClasses();
        try (ObjectOutputStream stream = new Output(bytes, written)) {
            stream.writeObject(object);
        } catch (NotSerializableException failure) {
            throw SerializationExceptionFactory.notWritable(
                    object,
                    failure.getMessage() + " is not Serializable, or refuses to be serialized. Make it Serializable,"
                            + " mark the field that holds it as transient, or store a String or Buffer instead",
                    failure);
        } catch (StackOverflowError failure) {
            throw SerializationExceptionFactory.notWritable(
                    object,
                    "objects are nested more than " + DeserializationLimitFilter.MAX_DEPTH
                            + " levels deep. Flatten the structure, or store a String or Buffer instead",
                    null);
        } catch (IOException | RuntimeException failure) {
            throw SerializationExceptionFactory.notWritable(
                    object,
                    "serialization threw " + SerializationCauseRedactor.describe(failure)
                            + ". Check the serialization methods of its classes,"
                            + " and that no other thread modifies it",
                    failure);
        }
        MapKeyValueSerializer.checkSize(bytes.size());
        byte[] encoded = bytes.toByteArray();
        if (checkReadable) {
            try {
                deserialize(encoded, MapKeyValueSerializer.callerClassLoader(), written);
            } catch (UnreadableException failure) {
                throw SerializationExceptionFactory.notWritable(
                        object,
                        "it could not be read back: " + failure.reason
                                + ". Change what prevents its deserialization, or store a String or Buffer instead",
                        failure.getCause());
            }
        }
        return encoded;
    }

    static Object read(byte[] encoded, ClassLoader loader) {
        if (encoded.length > MapKeyValueSerializer.MAX_ENCODED_BYTES) {
            throw SerializationExceptionFactory.notReadable(
                    "it has " + encoded.length + " bytes, and the limit is " + MapKeyValueSerializer.MAX_ENCODED_BYTES,
                    null);
        }
        try {
            return deserialize(encoded, loader, new KnownClasses());
        } catch (UnreadableException failure) {
            throw SerializationExceptionFactory.notReadable(failure.reason, failure.getCause());
        }
    }

    private static Object deserialize(byte[] encoded, ClassLoader loader, KnownClasses known)
            throws UnreadableException {
        DeserializationLimitFilter filter = null;
        Object object;
        try (ObjectInputStream stream = new Input(encoded, loader, known)) {
            // The stream starts with the JVM-wide filter, and by default setting another one replaces it.
            filter = new DeserializationLimitFilter(stream.getObjectInputFilter(), encoded.length);
            stream.setObjectInputFilter(filter);
            object = ApplicationClassLoading.callWith(loader, stream::readObject);
        } catch (Exception | LinkageError | StackOverflowError failure) {
            String rejection = filter == null ? null : filter.rejection();
            throw new UnreadableException(
                    rejection == null ? SerializationCauseRedactor.describe(failure) : rejection, failure);
        }
        if (object == null) {
            throw new UnreadableException(
                    "it deserializes to null, probably through readResolve or writeReplace", null);
        }
        return object;
    }

    private static final class UnreadableException extends Exception {
        private static final long serialVersionUID = 1L;

        private final String reason;

        UnreadableException(String reason, @Nullable Throwable cause) {
            super(reason, cause, false, false);
            this.reason = reason;
        }
    }

    /**
     * The classes that a write has encountered. The writing thread's class loader need not know them; only a reader's
     * must.
     */
    private static final class KnownClasses {
        private final Map<String, Class<?>> byName = new HashMap<>();
        private final Map<List<String>, Class<?>> proxiesByInterfaces = new HashMap<>();
    }

    private static final class Output extends ObjectOutputStream {
        private final KnownClasses known;

        Output(ByteArrayOutputStream bytes, KnownClasses known) throws IOException {
            super(bytes);
            this.known = known;
        }

        @Override
        protected void annotateClass(Class<?> type) {
            known.byName.put(type.getName(), type);
        }

        @Override
        protected void annotateProxyClass(Class<?> type) {
            known.proxiesByInterfaces.put(
                    Arrays.stream(type.getInterfaces()).map(Class::getName).toList(), type);
        }
    }

    private static final class Input extends ObjectInputStream {
        private final ClassLoader loader;
        private final KnownClasses known;

        Input(byte[] encoded, ClassLoader loader, KnownClasses known) throws IOException {
            super(new ByteArrayInputStream(encoded, 1, encoded.length - 1));
            this.loader = loader;
            this.known = known;
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass described) throws IOException, ClassNotFoundException {
            Class<?> written = known.byName.get(described.getName());
            try {
                return written == null ? ApplicationClassLoading.load(described.getName(), loader) : written;
            } catch (ClassNotFoundException primitiveOrUnknown) {
                return super.resolveClass(described);
            }
        }

        @Override
        @SuppressWarnings("deprecation") // The stream needs the proxy class, not an instance.
        protected Class<?> resolveProxyClass(String[] names) throws IOException, ClassNotFoundException {
            Class<?> written = known.proxiesByInterfaces.get(List.of(names));
            if (written != null) {
                return written;
            }
            Class<?>[] interfaces = new Class<?>[names.length];
            ClassLoader proxyLoader = loader;
            for (int i = 0; i < names.length; i++) {
                interfaces[i] = ApplicationClassLoading.load(names[i], loader);
                if (!Modifier.isPublic(interfaces[i].getModifiers())) {
                    proxyLoader = interfaces[i].getClassLoader();
                }
            }
            try {
                return Proxy.getProxyClass(proxyLoader, interfaces);
            } catch (IllegalArgumentException notVisible) {
                return super.resolveProxyClass(names);
            }
        }
    }
}
