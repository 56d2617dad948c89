/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.NodeInfo;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventBusReservedKeysTest {
    @Test
    void readsNumbersAtTheEndsOfTheRange() {
        assertThat(EventBusReservedKeys.readNumbers("" + Long.MAX_VALUE)).containsExactly(Long.MAX_VALUE);
        assertThat(EventBusReservedKeys.readNumbers("-9-" + Long.MAX_VALUE)).isEmpty();
    }

    @Test
    void writesRunsOfConsumersInFewBytes() {
        assertThat(EventBusReservedKeys.writeNumbers(List.of(1L, 2L, 3L, 7L, 9L, 10L)))
                .isEqualTo("1-3,7,9-10");
    }

    @Test
    void readsBackWhatItWrote() {
        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            TreeSet<Long> numbers = new TreeSet<>();
            while (numbers.size() <= i % 30) {
                numbers.add((long) random.nextInt(50));
            }
            List<Long> ascending = List.copyOf(numbers);
            String text = EventBusReservedKeys.writeNumbers(ascending);
            assertThat(EventBusReservedKeys.readNumbers(text)).isEqualTo(ascending);
            assertThat(EventBusReservedKeys.countNumbers(text)).isEqualTo(ascending.size());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "1-", "3-1", "1-99999999999", "1,,2", "1-999999,1-999999"})
    void readsNoConsumersFromMalformedText(String text) {
        assertThat(EventBusReservedKeys.readNumbers(text)).isEmpty();
    }

    @Test
    void readsTheEventBusAddressOfAMember() {
        NodeInfo info = new NodeInfo("10.0.0.7", 7290, new JsonObject().put("zone", "a"));

        assertThat(EventBusReservedKeys.readNode(EventBusReservedKeys.write(info)))
                .contains(info);
        assertThat(EventBusReservedKeys.readNode("{}")).isEmpty();
        assertThat(EventBusReservedKeys.readNode("{\"host\":7}")).isEmpty();
        assertThat(EventBusReservedKeys.readNode("no JSON")).isEmpty();
    }
}
