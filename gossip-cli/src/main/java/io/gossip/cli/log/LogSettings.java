/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.LoggerFactory;

/**
 * The parsed value of {@code GOSSIP_LOG} or {@code --log}. It is a comma-separated list of a level for this product,
 * {@code logger=level} pairs for other loggers, and {@code json} for JSON output, such as
 * {@code debug,io.netty=info,json}.
 *
 * @param levels the levels by logger name
 * @param json whether each line is a JSON object
 * @param warnings one message for each invalid item
 */
public record LogSettings(Map<String, Level> levels, boolean json, List<String> warnings) {
    /** The environment variable. */
    public static final String VARIABLE = "GOSSIP_LOG";

    private static final String PRODUCT_LOGGER = "io.gossip";

    /** On macOS, it warns at every start that Netty's native DNS library is missing. Seed nodes are resolved by the JDK. */
    private static final String DNS_LOGGER = "io.netty.resolver.dns.DnsServerAddressStreamProviders";

    private static final String ROOT = "ROOT";
    private static final String JSON = "json";
    private static final Map<String, Level> NAMES = Map.of(
            "off", Level.OFF,
            "error", Level.ERROR,
            "warn", Level.WARN,
            "info", Level.INFO,
            "debug", Level.DEBUG,
            "trace", Level.TRACE);

    public LogSettings {
        levels = Map.copyOf(levels);
        warnings = List.copyOf(warnings);
    }

    /** {@return the parsed settings, with default levels for the loggers that the text does not name} */
    public static LogSettings parse(String text) {
        Map<String, Level> levels = new LinkedHashMap<>(Map.of(ROOT, Level.WARN, PRODUCT_LOGGER, Level.INFO));
        List<String> warnings = new ArrayList<>();
        boolean json = false;
        for (String part : text.split(",", -1)) {
            String setting = part.strip();
            int equals = setting.indexOf('=');
            String logger =
                    equals < 0 ? PRODUCT_LOGGER : setting.substring(0, equals).strip();
            String name = setting.substring(equals + 1).strip().toLowerCase(Locale.ROOT);
            Level level = NAMES.get(name);
            if (setting.equalsIgnoreCase(JSON)) {
                json = true;
            } else if (level != null && !logger.isEmpty()) {
                levels.put(logger.equalsIgnoreCase(ROOT) ? ROOT : logger, level);
            } else if (!setting.isEmpty()) {
                warnings.add("'" + setting
                        + "' is not a log setting: expected a level (off, error, warn, info, debug or trace),"
                        + " LOGGER=LEVEL, or json");
            }
        }
        return new LogSettings(levels, json, warnings);
    }

    /** Applies these settings to this process, if its logging backend is Logback. */
    public void apply() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            apply(context);
        }
    }

    /** Applies the log format and all levels. Loggers that are not named inherit their parent's level. */
    public void apply(LoggerContext context) {
        LogConfigurator.setFormat(context, json);
        for (Logger logger : context.getLoggerList()) {
            if (!logger.getName().equals(ROOT) && !levels.containsKey(logger.getName())) {
                logger.setLevel(null);
            }
        }
        context.getLogger(DNS_LOGGER).setLevel(Level.ERROR);
        levels.forEach((logger, level) -> context.getLogger(logger).setLevel(level));
    }
}
