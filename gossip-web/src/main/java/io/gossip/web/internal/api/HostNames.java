/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.MemberPicture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The name of a member's host or pod, which the admin server announces so that people can recognize the member. */
public final class HostNames {
    public static final String KEY = ReservedKeys.PREFIX + "host";

    private static final Pattern VALID = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,252}");

    private HostNames() {}

    /** {@return the name of this pod or host, if it has a valid one} May block. */
    public static Optional<String> own(Map<String, String> variables) {
        // A pod in the host's network has the name of its machine in HOSTNAME.
        return Stream.of("POD_NAME", "HOSTNAME")
                .map(variable -> variables.getOrDefault(variable, ""))
                .filter(VALID.asMatchPredicate())
                .findFirst()
                .or(() -> ofMachine().filter(VALID.asMatchPredicate()));
    }

    /** Linux tells the name directly. The JDK tells it only if it resolves. */
    private static Optional<String> ofMachine() {
        try {
            return Optional.of(
                    Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
        } catch (IOException notLinux) {
            return resolved();
        }
    }

    private static Optional<String> resolved() {
        try {
            return Optional.of(InetAddress.getLocalHost().getHostName());
        } catch (UnknownHostException unresolved) {
            return Optional.empty();
        }
    }

    /** {@return the name that a member announces, unless it is invalid} */
    static Optional<String> of(MemberPicture member) {
        return member.value(KEY).filter(VALID.asMatchPredicate());
    }
}
