/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.startup;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;

/** The least that a JVM can do for a command. It is the control of {@code benchmarks/commands}. */
public final class Fetch {
    private Fetch() {}

    /** Prints the body of a URL, or without one, a single line. */
    public static void main(String[] args) throws IOException {
        if (args.length == 0) {
            System.out.println("Java");
            return;
        }
        try (InputStream body = URI.create(args[0]).toURL().openStream()) {
            body.transferTo(System.out);
        }
    }
}
