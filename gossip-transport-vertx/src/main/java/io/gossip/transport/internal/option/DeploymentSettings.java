/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.option;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.option.Option;
import io.gossip.config.internal.source.DeploymentObject;
import io.gossip.config.internal.source.LayeredConfiguration;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.config.internal.text.ErrorMessageSecretRedactor;
import io.gossip.config.internal.type.PathType;
import io.gossip.config.internal.type.ScalarType;
import io.gossip.config.internal.value.OptionValueStore;
import io.gossip.transport.internal.environment.ProcessSettings;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings in a verticle's deployment configuration. They override those of the process, and setters override them.
 *
 * <p>A verticle cannot tell whether they come from the operator's file or from code. So they are treated as both: like code, they must
 * keep the protections of the process, and like the process, they have protections that code must keep. See {@link #baselines}.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class DeploymentSettings {
    /** Those of a deployment without the object {@code gossip}. */
    public static final DeploymentSettings NONE = new DeploymentSettings(new DeploymentObject(List.of(), List.of()));

    private final DeploymentObject object;

    private DeploymentSettings(DeploymentObject object) {
        this.object = object;
    }

    /** {@return the settings in a configuration, which may be invalid; null if it lacks the object {@code gossip}} */
    public static @Nullable DeploymentSettings in(@Nullable JsonObject config, ProcessSettings process) {
        return config == null || !DeploymentObject.isIn(config)
                ? null
                : new DeploymentSettings(DeploymentObject.read(config, Settings.OF_APPLICATIONS, process.properties()));
    }

    /** {@return the options from a configuration without the object} An unknown name there probably means that the object is missing. */
    public static <T> T withoutObject(Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException invalid) {
            if (!String.valueOf(invalid.getMessage()).startsWith("unknown option")) {
                throw invalid;
            }
            throw new IllegalArgumentException(
                    invalid.getMessage() + ". Settings such as 'seed' belong in an object 'gossip' of the deployment"
                            + " configuration. If it has that object, even an empty one, its other keys are the application's",
                    invalid);
        }
    }

    /** {@return whether nothing is set, not even wrongly} */
    public boolean isEmpty() {
        return object.settings().isEmpty() && object.mistakes().isEmpty();
    }

    /**
     * Returns the settings for a verticle that takes its options from them, and warns about those of the process that are overridden.
     *
     * @throws IllegalArgumentException with all errors in the object
     */
    public ApplicationSettings applyTo(ApplicationSettings ofProcess) {
        require(object.errors(key -> true));
        for (RawSetting setting : object.settings()) {
            ofProcess
                    .configuration()
                    .setting(setting.key())
                    .filter(lower -> ofProcess.process().settle(name(lower)))
                    .filter(lower ->
                            !lower.errors().isEmpty() || !lower.toJson().equals(setting.toJson()))
                    .ifPresent(lower -> VertxAwareLoggerFactory.named(IgnoredSettings.LOGGER)
                            .log(
                                    Level.WARNING,
                                    "This member ignores " + name(lower) + ", because " + name(setting)
                                            + " overrides it. Remove one of the two"));
        }
        return over(ofProcess);
    }

    /** Returns the valid settings layered over those of the process. */
    ApplicationSettings over(ApplicationSettings ofProcess) {
        if (isEmpty()) {
            return ofProcess;
        }
        LayeredConfiguration lower = ofProcess.configuration();
        return new ApplicationSettings(
                ofProcess.process(),
                lower.overriddenBy(object.settings()),
                ofProcess.fileSource(),
                ofProcess.unknown());
    }

    /**
     * Returns the sets of protections that a server beyond the loopback must keep: those of the process alone, and those that result
     * with the deployment configuration. Blocks if a settings file is named.
     *
     * @param names the keys that protect the server
     * @throws IllegalArgumentException as {@link ApplicationSettings#protections} does, also for an error in the object
     */
    public List<List<RawSetting>> baselines(ProcessSettings process, Set<String> names) {
        require(object.errors(names::contains));
        ApplicationSettings ofProcess = ApplicationSettings.of(process);
        return isEmpty()
                ? List.of(ofProcess.protections(names))
                : List.of(ofProcess.protections(names), over(ofProcess).protections(names));
    }

    /**
     * Checks these settings against a node that runs already, and so cannot take them. Blocks.
     *
     * @throws IllegalArgumentException if one of them differs from the node's options
     */
    public void requireSameAs(NodeSettings.Holder running) {
        OptionValueStore values = NodeSettings.of(running).values();
        List<String> errors = new ArrayList<>();
        for (RawSetting setting : object.settings()) {
            ConfigKey key = setting.key();
            if (ApplicationSettings.isOfNode(key) && !agrees(setting, values.find(key.option()))) {
                errors.add(name(setting) + " is " + String.join(",", setting.values())
                        + ", but the verticle shares a running member, which has "
                        + describe(key, values) + ". A cluster manager starts before any deployment, so set "
                        + key.variable() + " or -D" + key.property() + " instead, or put the key into the file that"
                        + " GOSSIP_CONFIG names");
            }
        }
        require(errors);
    }

    private static boolean agrees(RawSetting setting, @Nullable Object actual) {
        Option<?> option = setting.key().option();
        Object wanted = option.form().read(option.name(), setting.toJson());
        if (wanted instanceof List<?> some && actual instanceof List<?> others) {
            return some.containsAll(others) && others.containsAll(some);
        }
        return Objects.equals(wanted, actual)
                || (setting.key().type() instanceof PathType && setting.namesFile((String) actual));
    }

    private static String describe(ConfigKey key, OptionValueStore values) {
        return values.isSet(key.option()) ? display(key.option(), values) : "the default";
    }

    private static <T> String display(Option<T> option, OptionValueStore values) {
        T value = values.get(option);
        return String.valueOf(option.form() instanceof ScalarType<T> type ? type.display(value) : value);
    }

    private static String name(RawSetting setting) {
        return setting.origin().name(setting.key());
    }

    private static void require(List<String> errors) {
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(ErrorMessageSecretRedactor.of(String.join("; ", errors)));
        }
    }
}
