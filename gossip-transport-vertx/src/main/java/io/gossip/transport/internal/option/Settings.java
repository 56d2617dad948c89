/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.option;

import static io.gossip.config.internal.option.ConfigKeyMetadata.Scope.PROGRAM;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKeyCatalog;
import io.gossip.config.internal.option.Option;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Every setting of a process. The program and applications accept different parts, and can tell the rest from mistakes. */
public final class Settings {
    /** All keys, beginning with those that most users need. */
    public static final ConfigKeyCatalog ALL =
            all(List.of("listen-addr", "gossip-addr", "advertise-addr", "seed", "interval-ms"));

    /** The keys that the program accepts. */
    public static final ConfigKeyCatalog OF_PROGRAM = part(
            key -> key.metadata().scopes().contains(PROGRAM),
            "only applications have this setting, and not the gossip program");

    /** The keys that an application accepts. */
    public static final ConfigKeyCatalog OF_APPLICATIONS = part(
            key -> !key.metadata().scopes().equals(Set.of(PROGRAM)),
            "only the gossip program has this setting, and not an embedded member");

    private Settings() {}

    /** {@return the key of a row} */
    // The generated equals of a row would link those of its nested records.
    @SuppressWarnings("ReferenceEquality")
    public static ConfigKey key(Option<?> option) {
        return ALL.all().stream()
                .filter(key -> key.option() == option)
                .findFirst()
                .orElseThrow();
    }

    private static ConfigKeyCatalog all(List<String> leading) {
        ConfigKeyCatalog inTableOrder = new ConfigKeyCatalog(Stream.of(
                        NodeOptionTable.OPTIONS,
                        ProgramOptionTable.OPTIONS,
                        HttpOptionTable.READINESS,
                        HttpOptionTable.OPTIONS,
                        HttpOptionTable.WEB,
                        HttpOptionTable.SECURITY)
                .flatMap(table -> ConfigKeyCatalog.of(table).all().stream())
                .toList());
        Stream<ConfigKey> first =
                leading.stream().map(name -> inTableOrder.find(name).orElseThrow());
        return new ConfigKeyCatalog(
                Stream.concat(first, inTableOrder.all().stream()).toList());
    }

    private static ConfigKeyCatalog part(Predicate<ConfigKey> accepted, String reasonForTheRest) {
        return new ConfigKeyCatalog(ALL.all().stream().filter(accepted).toList())
                .withForeign(ALL.all().stream().map(ConfigKey::name).toList(), reasonForTheRest);
    }
}
