/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.ClusterSerializable;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AbstractSerializingMapTest {
    private static final byte[] UNREADABLE = MapKeyValueSerializer.fromText("cno.such.Class AP8=");

    private final LocalMap map = new LocalMap();

    @Test
    void decodesOnlyWhatACallReturns() throws Exception {
        map.stored.put("sbad", UNREADABLE);

        assertThat(await(map.keys())).containsExactly("bad");
        assertThatIllegalStateException().isThrownBy(() -> await(map.get("bad")));
        assertThatIllegalStateException()
                .isThrownBy(() -> await(map.values()))
                .withMessageContainingAll("a value of the shared map 'carts'", "remove the entry");
        assertThat(await(map.remove("bad"))).isNull();
        assertThat(map.stored).isEmpty();

        map.stored.put(MapKeyValueSerializer.toText(UNREADABLE), MapKeyValueSerializer.encode(1));
        assertThat(await(map.values())).containsExactly(1);
        assertThatIllegalStateException()
                .isThrownBy(() -> await(map.keys()))
                .withMessageContainingAll("a key of the shared map 'carts'", "clear the map");
    }

    @Test
    void theSessionMapRunsNoJavaDeserialization() throws Exception {
        LocalMap sessions = new LocalMap("vertx-web.sessions");
        await(map.put("id", new Counted()));
        await(map.put(new Counted(), 1));
        sessions.stored.putAll(map.stored);
        Counted.READS.set(0);

        assertThat(await(sessions.get("id"))).isNull();
        assertThat(await(sessions.values())).containsExactly(1);
        assertThatIllegalStateException().isThrownBy(() -> await(sessions.keys()));
        assertThatIllegalStateException().isThrownBy(() -> await(sessions.entries()));
        assertThat(await(sessions.remove("id"))).isNull();
        assertThat(Counted.READS).hasValue(0);

        assertThat(await(map.get("id"))).isInstanceOf(Counted.class);
        assertThat(Counted.READS).as("another map reads it").hasValue(1);
    }

    @Test
    void theSessionMapRejectsWhatItWouldNotRead() {
        LocalMap sessions = new LocalMap("vertx-web.sessions");

        assertThat(sessions.put("id", new Counted()).cause()).isInstanceOf(IllegalArgumentException.class);
        assertThat(sessions.put(new Counted(), 1).cause()).isInstanceOf(IllegalArgumentException.class);
        assertThat(sessions.stored).isEmpty();
    }

    private static final class Counted implements Serializable {
        private static final long serialVersionUID = 1;
        static final AtomicInteger READS = new AtomicInteger();

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            READS.incrementAndGet();
        }
    }

    @Test
    void returnsMutableCopies() throws Exception {
        await(map.put("a", 1));

        assertThat(await(map.keys()).add("b")).isTrue();
        assertThat(await(map.values()).add(2)).isTrue();
        await(map.entries()).clear();

        assertThat(await(map.entries())).isEqualTo(Map.of("a", 1));
    }

    @Test
    void treatsATimeToLiveOfZeroOrBelowAsNoExpiry() throws Exception {
        for (long ttlMillis : new long[] {0, -1, Long.MIN_VALUE, 5}) {
            await(map.put("a", 1, ttlMillis));
        }

        assertThat(map.ttls).containsExactly(0L, 0L, 0L, 5L);
    }

    @Test
    void failsTheFutureOfARejectedWrite() {
        assertThat(map.put("a", List.of(new Object())).cause()).isInstanceOf(IllegalArgumentException.class);
        assertThat(map.put(List.of(new Object()), 1).cause()).isInstanceOf(IllegalArgumentException.class);
        assertThatNullPointerException().isThrownBy(() -> map.put("a", nothing()));
        assertThatNullPointerException().isThrownBy(() -> map.get(nothing()));
        assertThat(map.stored).isEmpty();
    }

    @Test
    void findsAnEntryByTheKeyThatItListedUntilThatKeyChanges() throws Exception {
        Set<Object> original = new HashSet<>(Set.of("red"));
        await(map.put(original, 1));

        Set<?> listed = (Set<?>) await(map.keys()).iterator().next();

        assertThat(MapKeyValueSerializer.write(listed)).isNotEqualTo(MapKeyValueSerializer.write(original));
        assertThat(await(map.get(listed))).isEqualTo(1);
        await(map.put(listed, 2));
        assertThat(await(map.get(original))).isEqualTo(2);
        listed.clear();
        assertThat(await(map.get(listed))).isNull();
    }

    @Test
    void usesTheClassLoaderThatTheCallerHadAtTheCall() throws Exception {
        await(map.put("a", new Probe()));
        await(map.put("b", new Plain()));
        Set<String> requested = new HashSet<>();
        ClassLoader original = MapKeyValueSerializer.callerClassLoader();
        ClassLoader application = new ClassLoader(original) {
            @Override
            public Class<?> loadClass(String name) throws ClassNotFoundException {
                requested.add(name);
                return super.loadClass(name);
            }
        };
        Promise<Void> gate = Promise.promise();
        map.gate = gate.future();

        Future<Map<Object, Object>> entries = ApplicationClassLoading.callWith(application, map::entries);
        Future<@Nullable Object> value = ApplicationClassLoading.callWith(application, () -> map.get("a"));
        gate.complete();

        assertThat(requested).contains(Probe.class.getName(), Plain.class.getName());
        assertThat(probe(await(entries).get("a")).contextLoader).isSameAs(application);
        assertThat(probe(await(value)).contextLoader).isSameAs(application);
        assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(original);
    }

    @Test
    void decodesLargeResultsOffTheEventLoopAndCompletesOnIt() throws Exception {
        for (int i = 0; i < 5_000; i++) {
            Probe probe = new Probe();
            probe.number = i;
            await(map.put(probe, probe));
        }
        Vertx vertx = Vertx.vertx();
        try {
            Context context = vertx.getOrCreateContext();
            List<Iterable<Object>> results = List.of(
                    awaitOn(context, map::keys),
                    awaitOn(context, map::values),
                    awaitOn(context, map::entries).values());

            for (Iterable<Object> result : results) {
                assertThat(result).hasSize(5_000).noneMatch(each -> probe(each).wasReadOnEventLoop);
            }
            assertThat(probe(awaitOn(context, () -> map.get(new Probe()))).wasReadOnEventLoop)
                    .isTrue();
        } finally {
            await(vertx.close());
        }
    }

    private static <T extends @Nullable Object> T awaitOn(Context context, Supplier<Future<T>> call) throws Exception {
        CompletableFuture<Boolean> isOnContext = new CompletableFuture<>();
        Promise<T> result = Promise.promise();
        context.runOnContext(now -> call.get().onComplete(done -> {
            isOnContext.complete(Context.isOnEventLoopThread() && context.equals(Vertx.currentContext()));
            result.handle(done);
        }));
        assertThat(isOnContext.get(60, TimeUnit.SECONDS)).isTrue();
        return await(result.future());
    }

    private static <T extends @Nullable Object> T await(Future<T> future) throws Exception {
        return future.await(60, TimeUnit.SECONDS);
    }

    private static Probe probe(@Nullable Object object) {
        return (Probe) Objects.requireNonNull(object);
    }

    @SuppressWarnings("NullAway")
    private static Object nothing() {
        return null;
    }

    record Plain() implements Serializable {}

    /** Records the circumstances of its deserialization. */
    static final class Probe implements ClusterSerializable {
        private int number;
        private boolean wasReadOnEventLoop;
        private @Nullable ClassLoader contextLoader;

        @Override
        public void writeToBuffer(Buffer buffer) {
            buffer.appendInt(number);
        }

        @Override
        public int readFromBuffer(int position, Buffer buffer) {
            number = buffer.getInt(position);
            wasReadOnEventLoop = Context.isOnEventLoopThread();
            contextLoader = Thread.currentThread().getContextClassLoader();
            return position + Integer.BYTES;
        }
    }

    /** The smallest subclass. Its reads complete when the gate does. */
    private static final class LocalMap extends AbstractSerializingMap<Object, Object, byte[]> {
        private final Map<String, byte[]> stored = new HashMap<>();
        private final List<Long> ttls = new ArrayList<>();
        private Future<Void> gate = Future.succeededFuture();

        LocalMap() {
            this("carts");
        }

        LocalMap(String name) {
            super(name, MapValueFormat.BINARY, new UnreadableSessions());
        }

        @Override
        protected Future<byte @Nullable []> getEncoded(String key) {
            return gate.map(open -> stored.get(key));
        }

        @Override
        protected Future<Void> putEncoded(String key, byte[] value, long ttlMillis) {
            stored.put(key, value);
            ttls.add(ttlMillis);
            return Future.succeededFuture();
        }

        @Override
        protected Future<byte @Nullable []> removeEncoded(String key) {
            return Future.succeededFuture(stored.remove(key));
        }

        @Override
        protected Future<Map<String, byte[]>> encodedEntries() {
            return gate.map(open -> Map.copyOf(stored));
        }

        @Override
        public Future<Void> clear() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Integer> size() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Object> putIfAbsent(Object key, Object value) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Object> putIfAbsent(Object key, Object value, long ttlMillis) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Boolean> removeIfPresent(Object key, Object value) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Object> replace(Object key, Object value) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Boolean> replaceIfPresent(Object key, Object expected, Object value) {
            throw new UnsupportedOperationException();
        }
    }
}
