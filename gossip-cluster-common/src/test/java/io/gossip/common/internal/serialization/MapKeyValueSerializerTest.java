/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.ClusterSerializable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.PrintWriter;
import java.io.Serializable;
import java.io.StringWriter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MapKeyValueSerializerTest {
    private static final ClassLoader LOADER = MapKeyValueSerializer.callerClassLoader();
    private static final int EIGHT_MIB = 8 * 1024 * 1024;
    private static final String SECRET = "hunter2";

    static Stream<Object> objects() {
        return Stream.of(
                "text",
                "",
                "é \ufffd \ud83d\ude00",
                "\ud800 alone",
                7,
                Integer.MIN_VALUE,
                7L,
                Long.MIN_VALUE,
                7.5,
                'c',
                true,
                Buffer.buffer(),
                Buffer.buffer(new byte[] {0, -1}),
                new JsonObject().put("a", 1),
                List.of("a", 1),
                new HashMap<>(Map.of("a", int.class)),
                Collections.nCopies(100_000, "a"),
                nested(DeserializationLimitFilter.MAX_DEPTH));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("objects")
    void readsBackBothFormsAndConvertsBetweenThem(Object object) {
        String text = MapKeyValueSerializer.write(object);
        byte[] binary = MapKeyValueSerializer.encode(object);

        assertThat(MapKeyValueSerializer.<Object>read(text, LOADER)).isEqualTo(object);
        assertThat(MapKeyValueSerializer.<Object>decode(binary, LOADER)).isEqualTo(object);
        assertThat(MapKeyValueSerializer.toText(binary)).isEqualTo(text);
        assertThat(MapKeyValueSerializer.fromText(text)).isEqualTo(binary);
        assertThat(MapKeyValueSerializer.writeForLookup(object)).isEqualTo(text);
    }

    static Stream<Arguments> releasedTexts() {
        return Stream.of(
                arguments("a é", "sa é"),
                arguments(-7, "i-7"),
                arguments(7L, "l7"),
                arguments(Buffer.buffer(new byte[] {0, -1}), "bAP8="),
                arguments(new JsonObject().put("a", 1), "cio.vertx.core.json.JsonObject AAAAB3siYSI6MX0="),
                arguments(true, "orO0ABXNyABFqYXZhLmxhbmcuQm9vbGVhbs0gcoDVnPruAgABWgAFdmFsdWV4cAE="));
    }

    @ParameterizedTest
    @MethodSource("releasedTexts")
    void keepsTheReleasedTextForm(Object object, String text) {
        assertThat(MapKeyValueSerializer.write(object)).isEqualTo(text);
    }

    @Test
    void convertsWithoutLoadingTheClass() {
        assertThat(MapKeyValueSerializer.toText(MapKeyValueSerializer.fromText("cno.such.Class AP8=")))
                .isEqualTo("cno.such.Class AP8=");
    }

    @ParameterizedTest(name = "{index}")
    @ValueSource(
            strings = {
                "",
                "x1",
                "s\ud800",
                "i",
                "i07",
                "i+7",
                "i-0",
                "i2147483648",
                "l1x",
                "bAP8",
                "bAP9=",
                "b!!!!",
                "c",
                "cName",
                "c AP8=",
                "oA"
            })
    void rejectsMalformedText(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> MapKeyValueSerializer.fromText(text));
    }

    @Test
    void rejectsMalformedBinary() {
        byte[][] inputs = {{}, {'x'}, {'s', -1}, {'i', 0}, {'l', 0, 0, 0, 0}, {'c'}, {'c', 0, 0}, {'c', 0, 2, 'A'}};
        for (byte[] input : inputs) {
            assertThatIllegalArgumentException().isThrownBy(() -> MapKeyValueSerializer.toText(input));
            assertThatIllegalArgumentException().isThrownBy(() -> MapKeyValueSerializer.decode(input, LOADER));
        }
    }

    @Test
    void sharesNoMemoryWithTheStoredArray() {
        byte[] stored = MapKeyValueSerializer.encode(Buffer.buffer("a"));

        MapKeyValueSerializer.<Buffer>decode(stored, LOADER)
                .setByte(0, (byte) 'z')
                .appendString("more");

        assertThat(stored).containsExactly('b', 'a');
    }

    @Test
    void readsValuesOfEightMebibytes() {
        assertThat(MapKeyValueSerializerTest.<byte[]>roundTrip(new byte[EIGHT_MIB]).length)
                .isEqualTo(EIGHT_MIB);
        assertThat(roundTrip("x".repeat(EIGHT_MIB)).length()).isEqualTo(EIGHT_MIB);
        assertThat(roundTrip(Buffer.buffer(new byte[EIGHT_MIB])).length()).isEqualTo(EIGHT_MIB);
    }

    @Test
    void readsCollectionsWithManyReferences() {
        Set<Integer> numbers = new HashSet<>(16, 0.25f);
        IntStream.range(0, 270_000).forEach(numbers::add);

        assertThat(roundTrip(numbers).equals(numbers)).isTrue();
    }

    @Test
    void readsProxiesAndClassesWithAPrivateConstructor() {
        Object proxy = Proxy.newProxyInstance(LOADER, new Class<?>[] {Supplier.class}, new Constant("a"));

        assertThat(((Supplier<?>) roundTrip(proxy)).get()).isEqualTo("a");
        assertThat(roundTrip(new PrivateConstructor())).isInstanceOf(PrivateConstructor.class);
    }

    @Test
    void rejectsWhatCouldNotBeReadBack() {
        List<Object> unreadable = List.of(
                new byte[MapKeyValueSerializer.MAX_ENCODED_BYTES],
                "x".repeat(MapKeyValueSerializer.MAX_ENCODED_BYTES),
                Buffer.buffer(new byte[MapKeyValueSerializer.MAX_ENCODED_BYTES]),
                nested(DeserializationLimitFilter.MAX_DEPTH + 1),
                nested(100_000),
                new NoDefaultConstructor(1),
                new FailingConstructor(1),
                new NoSuperConstructor());
        for (Object object : unreadable) {
            assertThatIllegalArgumentException().isThrownBy(() -> MapKeyValueSerializer.encode(object));
            assertThatIllegalArgumentException().isThrownBy(() -> MapKeyValueSerializer.write(object));
        }
    }

    @Test
    void namesTheClassThatIsNotSerializable() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> MapKeyValueSerializer.write(List.of(Thread.currentThread())))
                .withMessageContaining("java.lang.Thread");
    }

    @Test
    void rejectsDeeplyNestedStreams() throws IOException {
        byte[] stream = unchecked(nested(DeserializationLimitFilter.MAX_DEPTH + 1));

        assertThatIllegalStateException()
                .isThrownBy(() -> MapKeyValueSerializer.decode(stream, LOADER))
                .withMessageContaining("nested");
    }

    @Test
    void rejectsLongArraysInShortStreams() throws IOException {
        for (byte[] stream : List.of(
                withLastLength(unchecked(new long[0]), 500_000),
                withLastLength(unchecked(new byte[0]), Integer.MAX_VALUE),
                withLastLength(unchecked(new Object[0]), EIGHT_MIB),
                unchecked(
                        new ArrayList<>(List.of(Collections.nCopies(900_000, 1), Collections.nCopies(900_000, 2)))))) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> MapKeyValueSerializer.decode(stream, LOADER))
                    .withMessageContaining("arrays are too long");
        }
    }

    @Test
    void neverQuotesKeysOrValuesInErrors() {
        String brokenJson = MapKeyValueSerializer.write(
                        Buffer.buffer().appendInt(7).appendString(SECRET))
                .replaceFirst("b", "c" + JsonObject.class.getName() + " ");
        List<Throwable> errors = List.of(
                catchThrowable(() -> MapKeyValueSerializer.read("i" + SECRET, LOADER)),
                catchThrowable(() -> MapKeyValueSerializer.read(brokenJson, LOADER)),
                catchThrowable(() -> MapKeyValueSerializer.decode(unchecked(new Quoting(SECRET)), LOADER)),
                catchThrowable(() -> MapKeyValueSerializer.encode(new Quoting(SECRET))),
                catchThrowable(() -> MapKeyValueSerializer.encode(new FailingConstructor(1))));

        for (Throwable error : errors) {
            StringWriter trace = new StringWriter();
            error.printStackTrace(new PrintWriter(trace));
            assertThat(trace.toString()).doesNotContain(SECRET);
        }
    }

    private static <T> T roundTrip(T object) {
        return MapKeyValueSerializer.decode(MapKeyValueSerializer.encode(object), LOADER);
    }

    private static byte[] unchecked(Object object) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write('o');
        try (ObjectOutputStream stream = new ObjectOutputStream(bytes)) {
            stream.writeObject(object);
        }
        return bytes.toByteArray();
    }

    private static byte[] withLastLength(byte[] stream, int length) {
        return ByteBuffer.wrap(stream)
                .putInt(stream.length - Integer.BYTES, length)
                .array();
    }

    private static Link nested(int depth) {
        Link link = new Link(null);
        for (int i = 1; i < depth; i++) {
            link = new Link(link);
        }
        return link;
    }

    record Link(@Nullable Link next) implements Serializable {}

    record Constant(String value) implements InvocationHandler, Serializable {
        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) {
            return value;
        }
    }

    record Quoting(String value) implements Serializable {
        private Object readResolve() {
            throw new IllegalStateException(value);
        }
    }

    abstract static class Empty implements ClusterSerializable {
        @Override
        public void writeToBuffer(Buffer buffer) {}

        @Override
        public int readFromBuffer(int position, Buffer buffer) {
            return position;
        }
    }

    static final class PrivateConstructor extends Empty {
        private PrivateConstructor() {}
    }

    static class NoDefaultConstructor extends Empty {
        NoDefaultConstructor(int unused) {}
    }

    static final class FailingConstructor extends Empty {
        FailingConstructor() {
            throw new UnsupportedOperationException(SECRET);
        }

        FailingConstructor(int unused) {}
    }

    static class Base {
        Base(int unused) {}
    }

    @SuppressWarnings("serial")
    static final class NoSuperConstructor extends Base implements Serializable {
        NoSuperConstructor() {
            super(1);
        }
    }
}
