/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Shop.HOUR;
import static io.gossip.explorer.Shop.Kind.EVENTUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.ClusterSerializable;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.SessionStore;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Session attributes of the application's own classes. */
@Tag("slow")
class SessionAttributesTest {
    /** Reads one field more than it writes, as the next version of a class does. */
    public static class NewNumber implements ClusterSerializable {
        @Override
        public void writeToBuffer(Buffer out) {
            out.appendInt(Integer.MAX_VALUE);
        }

        @Override
        public int readFromBuffer(int position, Buffer in) {
            in.getLong(position);
            return position + Long.BYTES;
        }
    }

    /** Takes a number for the length of a text, which fits no heap. */
    public static final class NewText extends NewNumber {
        @Override
        public int readFromBuffer(int position, Buffer in) {
            return position + in.getString(0, in.getInt(position)).length();
        }
    }

    /** Needs Vert.x's own class of buffer. */
    public static final class Appending extends NewNumber {
        @Override
        public int readFromBuffer(int position, Buffer in) {
            return position
                    + Buffer.buffer().appendBuffer(in, position, Integer.BYTES).length();
        }
    }

    /** Each copy has another form, like a hash set of objects without a hash code of their own. */
    public static final class Unordered implements ClusterSerializable {
        private static final AtomicInteger COPIES = new AtomicInteger();
        private final int order = COPIES.incrementAndGet();

        @Override
        public void writeToBuffer(Buffer out) {
            out.appendInt(order);
        }

        @Override
        public int readFromBuffer(int position, Buffer in) {
            return position + Integer.BYTES;
        }
    }

    @Test
    void aChangedClassHidesItsSessionInBothStores() {
        Shop.run(EVENTUAL, shop -> {
            for (Object value : List.of(new NewNumber(), new NewText(), new Appending())) {
                Function<SessionStore, Future<String>> create = store -> {
                    Session session = store.createSession(HOUR).put("a", value).put("user", "ada");
                    return store.put(session).map(session.id());
                };
                boolean isReadable = value instanceof Appending;
                for (String id : List.of(shop.at(0, create), shop.withGenericStore(0, create))) {
                    assertThat(shop.copies(id)).hasSize(isReadable ? 3 : 0);
                    assertThat(shop.<Boolean>withGenericStore(
                                    1, store -> store.get(id).map(Objects::nonNull)))
                            .isEqualTo(isReadable);
                }
            }
        });
    }

    @Test
    void readingAnAttributeWhoseFormVariesIsNoChange() {
        Shop.run(EVENTUAL, shop -> {
            String id = shop.logIn(HOUR);
            shop.store(0, shop.load(0, id).put("cart", new Unordered()));
            Session writer = shop.load(1, id).put("cart", "empty");
            Session reader = shop.load(2, id);
            assertThat(reader.<Object>get("cart")).isInstanceOf(Unordered.class);

            shop.store(2, reader);

            assertThat(shop.failureOf(shop.flush(1, writer))).isNull();
        });
    }
}
