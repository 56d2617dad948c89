/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.dns;

import java.net.IDN;
import java.util.regex.Pattern;

/** Names of hosts. People write them in their own script, the DNS and browsers have them in ASCII (RFC 5891). */
public final class HostName {
    // What the older standard, which the JDK follows, writes in another way than browsers do.
    private static final Pattern TWO_MEANINGS = Pattern.compile("[\u00df\u1e9e\u03c2\u200c\u200d]");

    private HostName() {}

    /**
     * Writes a name as the DNS has it.
     *
     * @param name {@code bücher.example}; one in ASCII is returned as it is
     * @return {@code xn--bcher-kva.example}
     * @throws IllegalArgumentException if it has no such form, or not one only; the message says what to write instead
     */
    public static String toAscii(String name) {
        if (name.chars().allMatch(c -> c < 0x80)) {
            return name;
        }
        try {
            if (!TWO_MEANINGS.matcher(name).find()) {
                return IDN.toASCII(name);
            }
        } catch (IllegalArgumentException noSuchForm) {
            // told below
        }
        throw new IllegalArgumentException("write the name '" + name + "' in ASCII, with xn--");
    }
}
