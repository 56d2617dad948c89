/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class PreloaderTest {
    private static final AtomicBoolean IS_INITIALIZED = new AtomicBoolean();

    @Test
    void theListsAreMostlyUpToDate() {
        for (Preloader list : List.of(Preloader.MEMBER, Preloader.CONSISTENT)) {
            List<String> own = list.names().stream()
                    .filter(name -> name.startsWith("io.gossip."))
                    .toList();

            assertThat(own).hasSizeGreaterThan(50);
            assertThat(own.stream().filter(name -> !Preloader.load(name)))
                    .as("classes that no longer exist; run benchmarks/class-lists")
                    .hasSizeLessThan(own.size() / 10);
        }
    }

    @Test
    void runsNoInitializer() {
        assertThat(Preloader.load(WithInitializer.class.getName())).isTrue();
        assertThat(IS_INITIALIZED).isFalse();
    }

    @Test
    void skipsAMissingClass() {
        assertThat(Preloader.load("io.gossip.cluster.Missing")).isFalse();
    }

    static final class WithInitializer {
        static {
            IS_INITIALIZED.set(true);
        }

        private WithInitializer() {}
    }
}
