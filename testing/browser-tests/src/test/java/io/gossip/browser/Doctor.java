/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import io.gossip.cli.CommandTreeBuilder;
import io.gossip.cli.console.CommandStreams;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Runs {@code gossip doctor} against the member whose dashboard is open. */
final class Doctor {
    private Doctor() {}

    static String run(Browser browser, String... options) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        List<String> arguments = new ArrayList<>(List.of(
                "doctor", "--timeout=60s", "--probe-timeout=10s", "--url=" + browser.run("return location.origin")));
        arguments.addAll(List.of(options));
        CommandTreeBuilder.create(new CommandStreams(InputStream.nullInputStream(), out, out))
                .execute(arguments.toArray(String[]::new));
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** {@return the findings on the page, in the doctor's layout} */
    static String onPage(Browser browser) {
        return (String) browser.run("""
                const text = (part) => part.tagName === 'CODE' ? `'${part.textContent}'` : part.dateTime ?? part.textContent;
                return [...document.querySelectorAll('#problems p')]
                  .map((line) => (line.previousSibling ? '  ' : '') + [...line.childNodes].map(text).join('') + '\\n').join('');
                """);
    }

    /** Waits until the doctor prints each line of the page, apart from the names of members. It may add results of its probes. */
    static void awaitAgreement(Browser browser) {
        browser.await("the doctor agrees", () -> {
            List<String> shown = withNames(browser, onPage(browser));
            return !shown.isEmpty() && withNames(browser, run(browser)).containsAll(shown);
        });
    }

    private static List<String> withNames(Browser browser, String text) {
        return ((String) browser.runAsync(
                        "import('/dashboard/names.js').then((names) => arguments[1](names.withNames(arguments[0])))",
                        text))
                .lines()
                .toList();
    }
}
