/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.internal.maps.store.SessionValue.Change;
import io.gossip.common.internal.serialization.MapKeyValueSerializer;
import io.vertx.ext.web.Session;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SessionValueTest {
    private static final SessionValue TWO = session(Map.of("a", form("a", "0"), "b", form("b", "0")));

    static SessionValue session(Map<String, ByteBuffer> forms) {
        return SessionValue.of(new SessionValue.Header("id", 1_000, 0, 0), 0, forms);
    }

    /** {@return a string attribute in ASCII, as vertx-web writes it} */
    static ByteBuffer form(String name, String text) {
        return ByteBuffer.allocate(9 + name.length() + text.length())
                .putInt(name.length())
                .put(name.getBytes(UTF_8))
                .put((byte) 9)
                .putInt(text.length())
                .put(text.getBytes(UTF_8))
                .flip();
    }

    private static SessionValue without(SessionValue value, String name, long wallMillis) {
        return value.with("id", List.of(new Change(name, value.form(name), null)), wallMillis, 0);
    }

    private static Session readByVertx(SessionValue value) {
        assertThat(SessionFormat.decode(SessionFormat.encode(value))).isEqualTo(value);
        return MapKeyValueSerializer.decode(SessionFormat.encode(value), MapKeyValueSerializer.callerClassLoader());
    }

    @Test
    void vertxWebSeesTheAttributesAndNoIndex() {
        SessionValue one = without(TWO, "a", 1);

        assertThat(readByVertx(TWO).data()).isEqualTo(Map.of("a", "0", "b", "0"));
        assertThat(readByVertx(one).data()).isEqualTo(Map.of("b", "0"));
        assertThat(readByVertx(without(one, "b", 2)).data()).isEmpty();
    }

    @Test
    void anAttributeCannotPassForAnIndex() {
        ByteBuffer in = ByteBuffer.wrap(SessionFormat.encode(without(TWO, "a", 1)));
        SessionFormat.readHeader(in);
        byte[] index = new byte[in.position(in.position() + 10).getInt()];
        in.get(index);

        assertThat(SessionFormat.decode(
                        MapKeyValueSerializer.encode(readByVertx(TWO).put("a", index))))
                .isNull();
    }

    @Test
    void malformedValuesDoNotBreakAReplica() {
        byte[] valid = SessionFormat.encode(without(TWO, "a", 1));
        for (int length = 0; length < valid.length; length++) {
            assertThat(SessionFormat.decode(Arrays.copyOf(valid, length))).isNull();
            assertThat(SessionFormat.bounds(Arrays.copyOf(valid, length))).isNull();
        }
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 10_000; i++) {
            byte[] damaged = valid.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            assertThat(SessionFormat.bounds(damaged) == null || SessionFormat.decode(damaged) != null)
                    .isTrue();
            byte[] joined = i % 2 == 0 ? SessionFormat.join(valid, damaged) : SessionFormat.join(damaged, valid);
            assertThat(joined == null || SessionFormat.decode(joined) != null).isTrue();
        }
    }

    @Test
    void joiningTheBytesGivesTheJoinOfTheValues() {
        SplittableRandom random = new SplittableRandom(1);
        List<SessionValue> values = new ArrayList<>(List.of(TWO));
        while (values.size() < 120) {
            String name = List.of("a", "b", "c", "d", "a long name").get(random.nextInt(5));
            ByteBuffer form = random.nextInt(3) == 0 ? null : form(name, Integer.toString(8 + random.nextInt(3)));
            List<Change> changes = random.nextInt(8) == 0 ? List.of() : List.of(new Change(name, null, form));
            values.add(values.get(random.nextInt(values.size())).with("id", changes, random.nextInt(2), 0));
        }
        for (SessionValue winner : values) {
            for (SessionValue loser : values) {
                byte[] joined = SessionFormat.join(SessionFormat.encode(winner), SessionFormat.encode(loser));
                assertThat(SessionFormat.decode(joined)).isEqualTo(winner.join(loser));
            }
        }
    }

    @Test
    void oldRemovalsTakeNoRoomAndStillHold() {
        SessionValue value = without(TWO, "a", 1);
        for (int i = 1; i <= 200; i++) {
            value = without(value, "nonce " + i, i * 10_000L);
        }
        SessionValue stale = TWO.with("id", List.of(new Change("c", null, form("c", "1"))), 2_000_000, 0);

        assertThat(value.attributes()).hasSize(33);
        assertThat(readByVertx(requireNonNull(value.join(stale))).data()).containsOnlyKeys("b", "c");
        assertThat(readByVertx(requireNonNull(stale.join(value))).data()).containsOnlyKeys("b", "c");
    }

    @Test
    void aFinalRemovalHoldsWithoutItsTombstoneAndLeavesNoFloor() {
        LocalMapEntryStore store = new LocalMapEntryStore(1 << 20);
        QualifiedMapKey key = new QualifiedMapKey("sessions", "sid");
        store.merge(new VersionedMapEntry(key, null, 1, VersionedMapEntry.checksumOf(null), 0, 1, 1).asFinal(0));
        store.purge(requireNonNull(store.get(key)));

        assertThat(store.merge(new VersionedMapEntry(key, SessionFormat.encode(TWO), 1L << 55, 0, 1, 2, 1)))
                .isEqualTo(LocalMapEntryStore.Merge.OBSOLETE);
        assertThat(store.floors().pairsFor(0)).isEmpty();
    }
}
