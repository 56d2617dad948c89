/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKeyCatalog;
import io.gossip.config.internal.text.NameSuggester;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings in the environment.
 *
 * @param settings the keys that are set; an empty variable sets nothing
 * @param unknown the unknown {@code GOSSIP_} variables, in the order of their names
 */
public record EnvironmentVariableSettings(List<RawSetting> settings, List<UnknownSetting> unknown) {
    /** The variables of the commands that call a member, and of the image's health check. A member inherits them. */
    public static final Set<String> OF_CLIENTS =
            Set.of("GOSSIP_URL", "GOSSIP_TOKEN", "GOSSIP_TOKEN_FILE", "GOSSIP_TLS_TRUST", "GOSSIP_PID");

    private static final String PREFIX = ConfigKey.VARIABLE_PREFIX;
    // Kubernetes and Docker links set variables for each service. For a service named "gossip", these include
    // GOSSIP_SERVICE_HOST, GOSSIP_PORT=tcp://… and GOSSIP_PORT_80_TCP_ADDR.
    private static final Pattern SERVICE_LINK = Pattern.compile(
            "GOSSIP_(.*_)?(SERVICE_HOST|SERVICE_PORT(_.*)?|PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR|START|END))?)");
    private static final Pattern PORT_LINK = Pattern.compile("GOSSIP_(.*_)?PORT");
    private static final Pattern BARE_IP_ADDRESS = Pattern.compile("[0-9.]+|[0-9a-f]*:[0-9a-f]*:[0-9a-f:]*");
    private static final Pattern LINK_VALUE = Pattern.compile("(tcp|udp|sctp)://.*");

    /** Copies the lists. */
    public EnvironmentVariableSettings {
        settings = List.copyOf(settings);
        unknown = List.copyOf(unknown);
    }

    /** {@return one line for each unknown variable that must not be ignored} */
    public List<String> errors() {
        return unknown.stream().flatMap(variable -> variable.error().stream()).toList();
    }

    /** {@return one line for each other unknown variable, without its value} */
    public List<String> warnings() {
        return unknown.stream()
                .filter(variable -> variable.error().isEmpty())
                .map(variable -> variable.warning("; correct its name or unset it"))
                .toList();
    }

    /**
     * Reads an environment.
     *
     * @param variables the variables by name
     * @param keys the keys that may be set
     * @param others the {@code GOSSIP_} variables that are read elsewhere, and so cause no warning
     */
    public static EnvironmentVariableSettings read(
            Map<String, String> variables, ConfigKeyCatalog keys, Set<String> others) {
        Map<String, ConfigKey> byVariable = new TreeMap<>();
        keys.all().forEach(key -> byVariable.put(key.variable(), key));
        Set<String> known = new TreeSet<>(byVariable.keySet());
        known.addAll(others);
        known.addAll(OF_CLIENTS);
        Stream.of(CredentialVariable.values())
                .filter(credential -> keys.find(credential.fileKey()).isPresent())
                .forEach(credential -> known.add(credential.variable()));
        List<RawSetting> settings = new ArrayList<>();
        List<UnknownSetting> unknown = new ArrayList<>();
        new TreeMap<>(variables).forEach((name, value) -> {
            ConfigKey key = byVariable.get(name);
            if (key != null && !value.isBlank() && !isPortLink(name, value) && !isHostLink(name, variables)) {
                settings.add(setting(key, value));
            } else if (name.startsWith(PREFIX) && !known.contains(name) && !isServiceLink(name, value)) {
                unknown.add(unknown(name, value, known, keys));
            }
        });
        return new EnvironmentVariableSettings(settings, unknown);
    }

    /** Returns whether a variable that is not a key was set by Kubernetes or Docker. */
    private static boolean isServiceLink(String name, String value) {
        return SERVICE_LINK.matcher(name).matches() || isPortLink(name, value);
    }

    /**
     * A Service named {@code gossip-peer} sets {@code GOSSIP_PEER_PORT}, which differs from the setting only in its
     * value.
     */
    private static boolean isPortLink(String name, String value) {
        return PORT_LINK.matcher(name).matches() && LINK_VALUE.matcher(value).matches();
    }

    /**
     * A Service named {@code gossip} sets {@code GOSSIP_SERVICE_HOST} to a bare IP address, together with {@code
     * GOSSIP_SERVICE_PORT}. The setting of the same name has a port.
     */
    private static boolean isHostLink(String name, Map<String, String> variables) {
        return name.equals(PREFIX + "SERVICE_HOST")
                && variables.containsKey(PREFIX + "SERVICE_PORT")
                && BARE_IP_ADDRESS.matcher(variables.getOrDefault(name, "")).matches();
    }

    /** {@return an environment that sets nothing} */
    public static EnvironmentVariableSettings empty() {
        return new EnvironmentVariableSettings(List.of(), List.of());
    }

    private static RawSetting setting(ConfigKey key, String value) {
        return new RawSetting(
                key,
                ListValueSplitter.unquoteAndSplit(key, value),
                new SettingOrigin(SettingOrigin.Kind.ENVIRONMENT, key.variable()));
    }

    private static UnknownSetting unknown(String name, String value, Set<String> known, ConfigKeyCatalog keys) {
        return new UnknownSetting(
                "environment variable",
                name,
                value,
                NameSuggester.ofSetting(name.substring(PREFIX.length()), withoutPrefix(known))
                        .map(PREFIX::concat),
                keys.foreignReasonOfVariable(name).or(() -> keys.foreignReasonOfVariable(name + "_FILE")));
    }

    private static List<String> withoutPrefix(Set<String> names) {
        return names.stream()
                .filter(name -> name.startsWith(PREFIX))
                .map(name -> name.substring(PREFIX.length()))
                .toList();
    }
}
