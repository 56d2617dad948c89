/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKey.Shape;
import java.io.IOException;
import java.io.StringReader;
import java.util.Iterator;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

/** Properties: {@code key=value}, {@code list=a,b}, {@code map.name=value}. */
final class PropertiesFileParser {
    private static final Pattern UNSEEN = Pattern.compile("(?<!\\\\)\\s+$"); // nobody sees blanks at the end

    /** What stands behind a backslash that the JDK understands, besides signs. */
    private static final String ESCAPED_LETTERS = "tnrfu";

    private static final Pattern DRIVE = Pattern.compile("[=:\\s]\\p{Alpha}:\\\\(?!\\\\)");

    private PropertiesFileParser() {}

    static void read(String text, FileContentBuilder settings) throws IOException {
        Iterator<String> lines = text.lines().iterator();
        int number = 0;
        while (lines.hasNext()) {
            StringBuilder logical = new StringBuilder(lines.next());
            int first = ++number;
            while (isContinued(logical) && lines.hasNext()) {
                logical.append('\n').append(lines.next());
                number++;
            }
            entry(logical.toString(), first, settings);
        }
    }

    // One logical line at a time, for the reader of the JDK does not tell lines.
    private static void entry(String logical, int line, FileContentBuilder settings) throws IOException {
        Properties one = new Properties();
        try {
            one.load(new StringReader(UNSEEN.matcher(logical).replaceFirst("")));
        } catch (IllegalArgumentException malformed) {
            settings.problem(line, "not properties: " + malformed.getMessage());
            settings.incomplete();
        }
        if (!one.isEmpty() && losesBackslash(logical)) {
            settings.problem(line, "a backslash alone means none here: write \\\\ or / for it");
            settings.incomplete();
        }
        one.stringPropertyNames().forEach(name -> set(name, one.getProperty(name), line, settings));
    }

    // In paths of Windows, mostly: the JDK drops a backslash that it does not know, and the one before "temp" makes a
    // tab.
    private static boolean losesBackslash(String logical) {
        for (int at = logical.indexOf('\\'); at >= 0 && at + 1 < logical.length(); at = logical.indexOf('\\', at + 2)) {
            char next = logical.charAt(at + 1);
            if (Character.isLetterOrDigit(next) && ESCAPED_LETTERS.indexOf(next) < 0) {
                return true;
            }
        }
        return DRIVE.matcher(logical).find();
    }

    private static void set(String name, String value, int line, FileContentBuilder settings) {
        int dot = name.indexOf('.');
        String keyName = dot < 0 ? name : name.substring(0, dot);
        if (dot >= 0) {
            Optional<ConfigKey> map = settings.map(keyName);
            if (map.isPresent()) {
                settings.add(map.get(), name.substring(dot + 1), value, line);
                return;
            }
        }
        settings.begin(name, line).ifPresent(key -> {
            if (key.shape() == Shape.MAP) {
                settings.unexpected(key, "one without a name, write " + key.name() + ".NAME=VALUE", line);
            } else {
                settings.set(key, ValueSplitter.values(key, value), line);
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
