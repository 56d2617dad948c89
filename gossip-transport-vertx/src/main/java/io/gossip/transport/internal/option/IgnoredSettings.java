/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.option;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.option.ConfigKeyMetadata.Scope;
import io.gossip.config.internal.option.Option;
import io.gossip.config.internal.option.OptionTable;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.config.internal.source.UnknownSetting;
import io.gossip.config.internal.text.DelimitedTextSplitter;
import io.gossip.config.internal.text.ErrorMessageSecretRedactor;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.config.internal.text.QuoteStripper;
import io.gossip.config.internal.value.OptionValueStore;
import io.gossip.transport.internal.environment.ProcessSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the settings of a process that a starting node ignores.
 *
 * <p>It compares values, and does not track where the options came from. So it also finds a setting that code overrides,
 * and it accepts one that the application has read by itself. A setting that an earlier node of the process has used or
 * reported causes no warning. Warnings contain names and never values, which may be secrets.
 */
public final class IgnoredSettings {
    /** The logger of these warnings, which the manual names, so that they can be turned off alone. */
    public static final String LOGGER = "io.gossip.transport.SetupCheck";

    private final OptionTable table;
    private final OptionValueStore used;
    private final Scope scope;
    private final ProcessSettings process;
    private final DeploymentSettings deployment;
    private volatile List<RawSetting> httpSettings = List.of();

    /** Creates the check for a node with the given values, which are not copied. */
    public IgnoredSettings(OptionTable table, NodeSettings node, Scope scope, ProcessSettings process) {
        this.table = table;
        this.used = node.values();
        this.deployment = node.deployment();
        this.scope = scope;
        this.process = process;
    }

    /** {@return whether the process or the node's deployment has anything to check} Does not block. */
    public static boolean mayExist(ProcessSettings process, NodeSettings node) {
        return !process.isClaimed()
                && (!node.deployment().isEmpty()
                        || process.variables().keySet().stream()
                                .anyMatch(name -> name.startsWith(ConfigKey.VARIABLE_PREFIX))
                        || process.properties().stringPropertyNames().stream()
                                .anyMatch(name -> name.startsWith(ConfigKey.PROPERTY_PREFIX)));
    }

    /** {@return the warnings that no node of the process has given yet} Blocks if a settings file is named. */
    public List<String> warnings() {
        ApplicationSettings found = deployment.over(ApplicationSettings.of(process));
        List<RawSetting> ofNode = found.settings(ApplicationSettings::isOfNode);
        List<String> overridden = new ArrayList<>();
        List<String> outOfScope = new ArrayList<>();
        if (!found.configuration().file().errors().isEmpty() && process.settle(found.fileSource())) {
            overridden.add(found.fileSource());
        }
        for (RawSetting setting : ofNode) {
            String name = setting.origin().name(setting.key());
            if (process.settle(name)) {
                if (!setting.key().metadata().scopes().contains(scope)) {
                    outOfScope.add(name);
                } else if (!isUsed(setting)) {
                    overridden.add(name);
                }
            }
        }

        List<String> warnings = new ArrayList<>();
        found.configuration().file().warnings().stream().filter(process::settle).forEach(warnings::add);
        ofNode.stream()
                .flatMap(setting -> setting.warnings().stream())
                .filter(process::settle)
                .forEach(warnings::add);
        if (!overridden.isEmpty()) {
            warnings.add("This member ignores " + list(overridden) + ", because it has other options from code or JSON."
                    + " To use the settings of the process, start from "
                    + (scope == Scope.VERTICLE ? "GossipOptions.ofProcess() or " : "")
                    + "GossipNodeOptions.ofProcess(), and do not"
                    + " override them. Otherwise, remove them if no other member of this process uses them");
        }
        if (!outOfScope.isEmpty()) {
            warnings.add("This member ignores " + list(outOfScope) + ", because it is not a cluster manager."
                    + " Use GossipClusterManager, or remove them if no other member of this process uses them");
        }
        Set<String> texts = usedTexts();
        for (UnknownSetting unknown : found.unknown()) {
            if (process.settle(unknown.name()) && (unknown.isRemoved() || !texts.containsAll(items(unknown.value())))) {
                warnings.add(
                        unknown.warning(
                                ". An embedded member has no such setting, so unless the application reads it, correct its name or remove it"));
            }
        }
        httpSettings = found.settings(key -> !ApplicationSettings.isOfNode(key)).stream()
                .filter(setting -> !texts.containsAll(setting.items()))
                .toList();
        return warnings;
    }

    /** {@return whether {@link #warnings} has found HTTP settings} */
    public boolean hasHttpSettings() {
        return !httpSettings.isEmpty();
    }

    /** {@return the warning for those HTTP settings that the process has not read by now} Does not block. */
    public Optional<String> httpWarning() {
        List<String> ofWeb = new ArrayList<>();
        List<String> ofVerticle = new ArrayList<>();
        for (RawSetting setting : httpSettings) {
            String name = setting.origin().name(setting.key());
            if (process.settle(name)) {
                (setting.key().table().equals(HttpOptionTable.READINESS) ? ofVerticle : ofWeb).add(name);
            }
        }
        List<String> sentences = new ArrayList<>();
        if (!ofWeb.isEmpty()) {
            sentences.add("This member ignores " + list(ofWeb)
                    + ", because the application has not called GossipWebOptions.ofProcess(). To use the HTTP settings of"
                    + " the process, deploy new GossipWebVerticle(), or pass it that result."
                    + (deployment.isEmpty() ? "" : " Give it the member's deployment configuration too.")
                    + " Otherwise, remove them");
        }
        if (!ofVerticle.isEmpty()) {
            sentences.add("This member ignores " + list(ofVerticle)
                    + ", because the application has not called GossipOptions.ofProcess(). To use that setting, deploy"
                    + " new GossipVerticle(), or pass it that result. Otherwise, remove it");
        }
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(". ", sentences));
    }

    private boolean isUsed(RawSetting setting) {
        if (!setting.errors().isEmpty()) {
            return false;
        }
        Option<?> option = setting.key().option();
        Object wanted = option.form().read(option.name(), setting.toJson());
        Object actual = used.find(option);
        if (wanted instanceof List<?> some && actual instanceof List<?> all) {
            return all.containsAll(some); // code may add seeds
        }
        return wanted.equals(actual);
    }

    /** An unknown name whose value is among these has evidently been read by the application. */
    private Set<String> usedTexts() {
        return used.differences(new OptionValueStore(table)).stream()
                .flatMap(option -> Stream.<Object>ofNullable(used.find(option)))
                .flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.of(value))
                .flatMap(value -> items(String.valueOf(value)).stream())
                .collect(Collectors.toSet());
    }

    private static List<String> items(String value) {
        return DelimitedTextSplitter.split(QuoteStripper.unquoted(value), DelimitedTextSplitter.SEPARATOR)
                .toList();
    }

    /** Even a name can contain a secret, as in {@code -Dgossip.secret.VALUE}. */
    private static String list(List<String> names) {
        return names.stream()
                .map(name -> ErrorTextSanitizer.oneLine(ErrorMessageSecretRedactor.of(name)))
                .collect(Collectors.joining(", "));
    }
}
