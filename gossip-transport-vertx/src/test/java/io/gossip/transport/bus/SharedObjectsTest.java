/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SharedObjectsTest {
    static Stream<Object> objects() {
        return Stream.of(
                "text",
                "",
                "\ud800 alone",
                7,
                7L,
                7.5,
                'c',
                true,
                Buffer.buffer(new byte[] {0, -1}),
                new JsonObject().put("a", 1),
                List.of("a", 1));
    }

    @ParameterizedTest
    @MethodSource("objects")
    void readsBackWhatItWrote(Object object) {
        String text = SharedObjects.write(object);

        assertThat(SharedObjects.<Object>read(text, SharedObjects.callerClassLoader()))
                .isEqualTo(object);
        assertThat(SharedObjects.write(object)).isEqualTo(text);
    }

    @Test
    void namesTheClassThatCannotTravel() {
        Object thread = Thread.currentThread();

        assertThatThrownBy(() -> SharedObjects.write(thread))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("java.lang.Thread");
    }
}
