/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.ClusterSerializable;
import java.io.ObjectInputFilter;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A JVM-wide deserialization filter can be set only once, so each case runs in a JVM of its own. */
class SerialFilterIT {
    private static final String PREFIX = "io.gossip.common.internal.serialization.SerialFilterIT$";
    private static final String DENY_LIST = "!" + PREFIX + "Forbidden*";

    private static final List<String> INITIALIZED = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-Djdk.serialFilter=" + DENY_LIST,
                "-Djdk.serialFilter=io.vertx.core.json.*;java.lang.*;java.util.*;!*",
                "-Djdk.serialFilterFactory=" + PREFIX + "Factory"
            })
    void appliesTheOperatorsFilterTogetherWithTheLimits(String option, @TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        option,
                        "-cp",
                        System.getProperty("java.class.path"),
                        FilteredJvm.class.getName(),
                        MapKeyValueSerializer.write(new ArrayList<>(List.of(new ForbiddenSerializable()))),
                        MapKeyValueSerializer.write(new ForbiddenClusterSerializable()),
                        MapKeyValueSerializer.writeForLookup(Collections.nCopies(100_000_000, 1)))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    static final class FilteredJvm {
        private FilteredJvm() {}

        public static void main(String[] texts) {
            ClassLoader loader = MapKeyValueSerializer.callerClassLoader();
            for (String forbidden : List.of(texts[0], texts[1])) {
                assertThatIllegalStateException()
                        .isThrownBy(() -> MapKeyValueSerializer.read(forbidden, loader))
                        .withMessageContainingAll("jdk.serialFilter", "Forbidden");
            }
            assertThat(INITIALIZED).isEmpty();
            assertThatIllegalStateException()
                    .isThrownBy(() -> MapKeyValueSerializer.read(texts[2], loader))
                    .withMessageContaining("arrays are too long");

            for (Object forbidden : List.of(new ForbiddenSerializable(), new ForbiddenClusterSerializable())) {
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> MapKeyValueSerializer.encode(forbidden))
                        .withMessageContaining("jdk.serialFilter");
            }
            for (Object allowed : List.of("a", 1.5, Buffer.buffer("a"), JsonObject.of("a", 1), List.of(1))) {
                assertThat(MapKeyValueSerializer.<Object>decode(MapKeyValueSerializer.encode(allowed), loader))
                        .isEqualTo(allowed);
            }
        }
    }

    /** Gives each new stream a deny-list, and lets a stream replace its filter, as the JDK's default factory does. */
    public static final class Factory implements BinaryOperator<@Nullable ObjectInputFilter> {
        @Override
        public ObjectInputFilter apply(@Nullable ObjectInputFilter current, @Nullable ObjectInputFilter requested) {
            return requested == null ? ObjectInputFilter.Config.createFilter(DENY_LIST) : requested;
        }
    }

    record ForbiddenSerializable() implements Serializable {
        static {
            INITIALIZED.add("Serializable");
        }
    }

    record ForbiddenClusterSerializable() implements ClusterSerializable {
        static {
            INITIALIZED.add("ClusterSerializable");
        }

        @Override
        public void writeToBuffer(Buffer buffer) {}

        @Override
        public int readFromBuffer(int position, Buffer buffer) {
            return position;
        }
    }
}
