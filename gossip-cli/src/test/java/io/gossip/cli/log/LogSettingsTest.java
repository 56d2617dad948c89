/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import io.netty.resolver.dns.DnsServerAddressStreamProviders;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LogSettingsTest {
    @Test
    void defaultsToInfoForProductAndWarnForOthers() {
        assertThat(LogSettings.parse("").levels()).isEqualTo(Map.of("ROOT", Level.WARN, "io.gossip", Level.INFO));
    }

    @Test
    void setsProductLevel() {
        assertThat(LogSettings.parse("DEBUG").levels()).containsEntry("io.gossip", Level.DEBUG);
    }

    @Test
    void setsTheLevelsOfOtherLoggers() {
        assertThat(LogSettings.parse("trace, io.netty=info ,root=error").levels())
                .isEqualTo(Map.of("ROOT", Level.ERROR, "io.gossip", Level.TRACE, "io.netty", Level.INFO));
    }

    @Test
    void hidesTheDnsWarningOfMacOsUnlessItsLoggerIsNamed() {
        LoggerContext context = new LoggerContext();
        String logger = DnsServerAddressStreamProviders.class.getName();

        LogSettings.parse("").apply(context);
        assertThat(context.getLogger(logger).isWarnEnabled()).isFalse();

        LogSettings.parse(logger + "=warn").apply(context);
        assertThat(context.getLogger(logger).isWarnEnabled()).isTrue();
    }

    @Test
    void parsesJsonFlag() {
        LogSettings asked = LogSettings.parse("debug, JSON");

        assertThat(asked.json()).isTrue();
        assertThat(asked.warnings()).isEmpty();
        assertThat(asked.levels()).containsEntry("io.gossip", Level.DEBUG);
        assertThat(LogSettings.parse("debug").json()).isFalse();
    }

    @Test
    void encodesAnyMessageAsOneJsonLine() {
        LoggingEvent event = new LoggingEvent(
                "",
                new LoggerContext().getLogger("io.gossip.X"),
                Level.WARN,
                "a \"{}\"\n",
                new IOException("gone"),
                new Object[] {"b\u0007"});
        event.setInstant(Instant.EPOCH);

        String line = new String(new JsonLineEncoder().encode(event), StandardCharsets.UTF_8);

        assertThat(line).hasLineCount(1).endsWith("\n");
        assertThat(new JsonObject(line).getMap())
                .containsEntry("time", "1970-01-01T00:00:00Z")
                .containsEntry("level", "WARN")
                .containsEntry("logger", "io.gossip.X")
                .containsEntry("thread", Thread.currentThread().getName())
                .containsEntry("message", "a \"b\u0007\"\n")
                .hasEntrySatisfying(
                        "trace", trace -> assertThat((String) trace).startsWith("java.io.IOException: gone"));
    }

    @Test
    void reportsInvalidItemsAndKeepsDefaults() {
        LogSettings levels = LogSettings.parse("loud,io.netty=quiet,=info");

        assertThat(levels.levels()).isEqualTo(LogSettings.parse("").levels());
        assertThat(levels.warnings()).hasSize(3).first().asString().contains("'loud'");
    }
}
