/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.cli.config.Configuration;
import io.gossip.config.internal.key.ConfigKey;
import io.gossip.transport.option.Option;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Which keys a running member takes over at once. */
final class LiveKeys {
    private static final Set<String> RESTART = Set.of("service-type", "data-dir"); // and what the tables say
    private static final Set<String> OF_SERVICE = Set.of("service", "shard", "service-host");
    private static final Set<String> OF_TLS = Set.of("tls-cert", "tls-key");
    private static final Set<String> SEALING = Set.of("secret-file");
    private static final Set<String> SIGNERS = Set.of("trusted-signer");
    /** Each set lets everybody in when none of it is set any more. */
    private static final List<Set<String>> PROTECTING =
            List.of(Set.of("read-token-file", "write-token-file"), Set.of("allowed-host"));

    private LiveKeys() {}

    /** {@return whether a change is applied without a restart, as a rule} */
    static boolean isLive(ConfigKey key) {
        return TableOptions.row(key.option()).map(Option::isLive).orElseGet(() -> !RESTART.contains(key.name()));
    }

    /**
     * {@return the keys whose change has to wait: also for a service that may be of a new type, for TLS or a seal at all, and
     * where a node would lose its protection}
     */
    static Set<ConfigKey> heldBack(Configuration before, Configuration wanted) {
        List<ConfigKey> changed = wanted.differences(before);
        boolean newTypes = changed.stream().anyMatch(key -> key.name().equals("service-type"));
        return changed.stream()
                .filter(key -> !isLive(key)
                        || (newTypes && OF_SERVICE.contains(key.name()))
                        || (OF_TLS.contains(key.name()) && isSet(key, before) != isSet(key, wanted))
                        || (key.name().equals("plain") && isAnySet(SEALING, before) != isAnySet(SEALING, wanted))
                        || (SIGNERS.contains(key.name()) && isAnySet(SIGNERS, before) != isAnySet(SIGNERS, wanted))
                        || PROTECTING.stream()
                                .anyMatch(group -> group.contains(key.name()) && !isAnySet(group, wanted)))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isAnySet(Set<String> names, Configuration configuration) {
        return configuration.settings().stream()
                .anyMatch(setting -> names.contains(setting.key().name())
                        && !setting.values().isEmpty());
    }

    private static boolean isSet(ConfigKey key, Configuration configuration) {
        return configuration.setting(key).isPresent();
    }
}
