/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.source.LayeredConfiguration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides which configuration changes a running member has to defer until its next start. */
public final class DeferredChangePolicy {
    private static final Set<String> SERVICE_KEYS = Set.of("service", "shard", "service-host");
    private static final Set<String> TLS_KEYS = Set.of("tls-cert", "tls-key");
    private static final Set<String> SECRET_KEYS = Set.of("secret-file");
    private static final Set<String> SIGNER_KEYS = Set.of("trusted-signer");

    /** Groups of keys that restrict access. If no key of a group is set, everyone is allowed. */
    private static final List<Set<String>> ACCESS_CONTROL_KEYS =
            List.of(Set.of("read-token-file", "write-token-file"), Set.of("allowed-host"));

    private DeferredChangePolicy() {}

    /**
     * Returns the changed keys that need a restart. Besides the keys that are never live, these are the service if the service types changed,
     * keys that turn TLS, encryption or signature verification on or off, and keys whose removal would leave HTTP unprotected.
     */
    public static Set<ConfigKey> deferredKeys(LayeredConfiguration before, LayeredConfiguration wanted) {
        List<ConfigKey> changed = wanted.differences(before);
        boolean serviceTypesChanged =
                changed.stream().anyMatch(key -> key.name().equals("service-type"));
        return changed.stream()
                .filter(key -> !key.option().isLive()
                        || (serviceTypesChanged && SERVICE_KEYS.contains(key.name()))
                        || (TLS_KEYS.contains(key.name())
                                && before.setting(key).isPresent()
                                        != wanted.setting(key).isPresent())
                        || (key.name().equals("plain")
                                && isAnySet(SECRET_KEYS, before) != isAnySet(SECRET_KEYS, wanted))
                        || (SIGNER_KEYS.contains(key.name())
                                && isAnySet(SIGNER_KEYS, before) != isAnySet(SIGNER_KEYS, wanted))
                        || ACCESS_CONTROL_KEYS.stream()
                                .anyMatch(group -> group.contains(key.name()) && !isAnySet(group, wanted)))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isAnySet(Set<String> names, LayeredConfiguration configuration) {
        return configuration.settings().stream()
                .anyMatch(setting -> names.contains(setting.key().name())
                        && !setting.values().isEmpty());
    }
}
