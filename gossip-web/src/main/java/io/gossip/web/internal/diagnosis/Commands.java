/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.diagnosis;

import java.util.regex.Pattern;

/** Completes the commands in a remedy, so that an operator can paste them into a shell. */
final class Commands {
    /** The command that discards data. It is never addressed to a member by default. */
    static final String RESTART = "'gossip group restart --url URL --node ID";

    private static final Pattern WITHOUT_URL = Pattern.compile(
            "'(gossip (?:doctor|members|singletons|remove|group (?:status|summary|locks|maps))(?![^']*--url)[^']*)'");
    private static final Pattern PLAIN = Pattern.compile("\\w[\\w.:/@%+=,~-]*");
    private static final Pattern QUOTABLE = Pattern.compile("[\\p{L}\\w][\\p{L}\\w.:/@%+=,~\\[\\] -]*");

    private Commands() {}

    static String at(String url, String advice) {
        return WITHOUT_URL.matcher(advice).replaceAll("'$1 --url " + argument(url, "URL") + "'");
    }

    /** {@return the replacement for {@link #RESTART}} */
    static String restart(String url, String nodeId) {
        return "'gossip group restart --url " + argument(url, "URL") + " --node " + argument(nodeId, "ID");
    }

    /** Completes a restart that the advice addresses to the examined member. */
    static String restartHere(String advice, String url, String nodeId) {
        return advice.replace(RESTART + "' at this member", restart(url, nodeId) + "' at this member");
    }

    /** Other members choose their names and addresses, so a value that a shell could interpret stays a placeholder. */
    static String argument(String value, String placeholder) {
        if (PLAIN.matcher(value).matches()) {
            return value;
        }
        return QUOTABLE.matcher(value).matches() ? '"' + value + '"' : placeholder;
    }
}
