/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.discovery;

import java.net.UnknownHostException;
import java.util.List;

/**
 * What the failure of a lookup says about the name. The JDK shows that only in the text of its exception, which comes from the
 * operating system. A text that is not known here, such as a translation, counts as no answer, because that errs toward waiting.
 */
enum LookupFailure {
    /** The name service has answered that the name has no address. */
    NO_ADDRESS,
    /** The name service has not answered, or not with anything that this node can use. */
    NO_ANSWER,
    /** The JVM has repeated an earlier failure from its cache, which keeps no cause. */
    CACHED;

    /** The texts of {@code EAI_NONAME} and {@code EAI_NODATA}. */
    private static final List<String> ANSWERS = List.of(
            "Name or service not known", // glibc
            "No address associated with hostname",
            "Name does not resolve", // musl, FreeBSD
            "Name has no usable address",
            "nodename nor servname provided", // macOS
            "No such host is known", // Windows
            "no data of the requested type",
            "hosts file"); // -Djdk.net.hosts.file

    static LookupFailure of(String host, Throwable failure) {
        String text = failure.getMessage();
        if (!(failure instanceof UnknownHostException) || text == null) {
            return NO_ANSWER;
        }
        if (text.equals(host)) {
            return CACHED;
        }
        return ANSWERS.stream().anyMatch(text::contains) ? NO_ADDRESS : NO_ANSWER;
    }
}
