/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.discovery;

import java.net.IDN;
import java.util.regex.Pattern;

/** Converts internationalized host names to the ASCII form that DNS and browsers use (RFC 5891). */
public final class IdnHostNameConverter {
    // The characters that IDNA 2003, which the JDK follows, converts differently from browsers.
    private static final Pattern DEVIATION_CHARACTERS = Pattern.compile("[\u00df\u1e9e\u03c2\u200c\u200d]");

    private IdnHostNameConverter() {}

    /**
     * Converts a name to ASCII.
     *
     * @param name a name such as {@code bücher.example}; an ASCII name is returned unchanged
     * @return the ASCII form, such as {@code xn--bcher-kva.example}
     * @throws IllegalArgumentException if the name has no ASCII form or an ambiguous one
     */
    public static String toAscii(String name) {
        if (name.chars().allMatch(c -> c < 0x80)) {
            return name;
        }
        if (DEVIATION_CHARACTERS.matcher(name).find()) {
            throw new IllegalArgumentException(
                    "cannot convert the host name '" + name + "' to ASCII; write it in Punycode (xn--...)");
        }
        try {
            return IDN.toASCII(name);
        } catch (IllegalArgumentException noSuchForm) {
            throw new IllegalArgumentException(
                    "the host name '" + name + "' has an empty or overlong label, or an unsupported character;"
                            + " correct it or, if it is spelled correctly, write it in Punycode (xn--...)",
                    noSuchForm);
        }
    }
}
