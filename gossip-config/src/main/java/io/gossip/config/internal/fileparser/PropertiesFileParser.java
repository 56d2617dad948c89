/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.fileparser;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKey.Shape;
import io.gossip.config.internal.source.ListValueSplitter;
import io.gossip.config.internal.text.QuoteStripper;
import java.io.IOException;
import java.io.StringReader;
import java.util.Iterator;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

/** Parses properties files, which hold {@code key=value}, {@code list=a,b} and {@code map.name=value}. */
final class PropertiesFileParser {
    private static final Pattern TRAILING_SPACE = Pattern.compile("(?<!\\\\)\\s+$"); // invisible, so never intended

    /** The letters that form an escape sequence after a backslash. */
    private static final String ESCAPED_LETTERS = "tnrfu";

    private static final Pattern DRIVE = Pattern.compile("[=:\\s]\\p{Alpha}:\\\\(?!\\\\)");

    private PropertiesFileParser() {}

    static void read(String text, ParsedConfigFileBuilder content) throws IOException {
        Iterator<String> lines = text.lines().iterator();
        int number = 0;
        while (lines.hasNext()) {
            StringBuilder logical = new StringBuilder(lines.next());
            int first = ++number;
            while (isContinued(logical) && lines.hasNext()) {
                logical.append('\n').append(lines.next());
                number++;
            }
            entry(logical.toString(), first, content);
        }
    }

    // Parses one logical line at a time, because Properties does not report line numbers.
    private static void entry(String logical, int line, ParsedConfigFileBuilder content) throws IOException {
        Properties parsed = new Properties();
        try {
            parsed.load(new StringReader(TRAILING_SPACE.matcher(logical).replaceFirst("")));
        } catch (IllegalArgumentException malformed) {
            content.error(
                    line,
                    "invalid properties syntax: a Unicode escape needs four hexadecimal digits; write \\\\ for a backslash");
            content.markIncomplete();
        }
        if (!parsed.isEmpty() && losesBackslash(logical)) {
            content.error(
                    line,
                    "a single backslash starts an escape sequence; write \\\\ for a backslash, or use / in a path");
            content.markIncomplete();
        }
        parsed.stringPropertyNames().forEach(name -> set(name, parsed.getProperty(name), line, content));
    }

    // Mostly catches Windows paths: Properties drops a backslash before an unknown letter, and turns the one before
    // "temp" into a tab.
    private static boolean losesBackslash(String logical) {
        for (int at = logical.indexOf('\\'); at >= 0 && at + 1 < logical.length(); at = logical.indexOf('\\', at + 2)) {
            char next = logical.charAt(at + 1);
            if (Character.isLetterOrDigit(next) && ESCAPED_LETTERS.indexOf(next) < 0) {
                return true;
            }
        }
        return DRIVE.matcher(logical).find();
    }

    private static void set(String name, String value, int line, ParsedConfigFileBuilder content) {
        int dot = name.indexOf('.');
        String keyName = dot < 0 ? name : name.substring(0, dot);
        if (dot >= 0) {
            Optional<ConfigKey> map = content.map(keyName);
            if (map.isPresent()) {
                String entry = map.get().isTextMap() ? value : QuoteStripper.unquoted(value);
                content.add(map.get(), name.substring(dot + 1), entry, line);
                return;
            }
        }
        content.begin(name, line).ifPresent(key -> {
            if (key.shape() == Shape.MAP) {
                content.unexpected(key, "a value without a name; write " + key.name() + ".NAME=VALUE", line);
            } else {
                content.set(key, ListValueSplitter.unquoteAndSplit(key, value), line);
            }
        });
    }

    private static boolean isContinued(CharSequence line) {
        String text = line.toString();
        String stripped = text.stripLeading();
        boolean comment = text.indexOf('\n') < 0 && (stripped.startsWith("#") || stripped.startsWith("!"));
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == '\\') {
            end--;
        }
        return !comment && (text.length() - end) % 2 == 1;
    }
}
