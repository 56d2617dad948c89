/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.cli.value.Converters;
import io.gossip.config.internal.key.ValueForm;
import io.gossip.config.internal.source.ValueSplitter;
import io.gossip.config.internal.text.DurationText;
import io.gossip.config.internal.text.SizeText;
import io.gossip.config.internal.type.EnumType;
import io.gossip.config.internal.type.IntegerType;
import io.gossip.transport.NodeOptionTable;
import io.gossip.transport.option.Form;
import io.gossip.transport.option.Option;
import io.gossip.transport.option.OptionTable;
import io.gossip.web.WebOptionTable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/**
 * Options of {@code gossip node} that follow from a table of options. A new row of that table is an option here, and so a key and
 * an environment variable.
 */
final class TableOptions {
    private static final List<OptionTable> ALL =
            List.of(NodeOptionTable.OPTIONS, WebOptionTable.OPTIONS, WebOptionTable.SECURITY_OPTIONS);
    /** Options that may be written with underscores, too. */
    private static final Set<String> UNDERSCORES = Set.of("--node-id", "--cluster-id");

    private final OptionTable table;
    private final Set<String> byHand;
    private final Map<Option<?>, OptionSpec> onCommandLine = new LinkedHashMap<>();

    /** Those of a table, but for rows that are worded by hand, follow from others or are for tests. */
    TableOptions(OptionTable table, Set<String> byHand) {
        this.table = table;
        this.byHand = byHand;
    }

    @Spec
    void addTo(CommandSpec command) {
        table.options().stream()
                .filter(option -> !byHand.contains(option.name()))
                .forEach(option -> onCommandLine.put(option, onCommandLine(option)));
        onCommandLine.values().forEach(command::addOption);
    }

    /** {@return the row that says what an option of the command line sets} */
    static Optional<Option<?>> row(String commandLineOption) {
        return ALL.stream()
                .flatMap(table -> table.options().stream()
                        .filter(option -> name(table, option).equals(commandLineOption)))
                .findFirst();
    }

    /**
     * {@return what was given, by the names of the table}
     *
     * @param refusals is told what cannot be; that is left out then
     */
    JsonObject given(Refusals refusals) {
        JsonObject fitting = new JsonObject();
        onCommandLine.forEach((option, parsed) -> {
            Object value = parsed.getValue() instanceof List<?> list ? new JsonArray(list) : parsed.getValue();
            String name = name(table, option);
            if (value != null) {
                parts(value)
                        .forEach(part ->
                                refusals.check(name, () -> option.form().read(option.name(), part)));
                fitting.put(option.name(), refusals.allows(name) ? value : null);
            }
        });
        return fitting;
    }

    /** Each value of a list by itself, for the first that is refused hides those behind it. */
    private static Stream<Object> parts(Object value) {
        return value instanceof JsonArray list ? list.stream().map(JsonArray::of) : Stream.of(value);
    }

    private <T> OptionSpec onCommandLine(Option<T> option) {
        T byDefault = option.byDefault();
        boolean truth = byDefault instanceof Boolean;
        String name = name(table, option);
        String[] names = UNDERSCORES.contains(name)
                ? new String[] {name, "--" + name.substring(2).replace('-', '_')}
                : new String[] {name};
        OptionSpec.Builder builder = OptionSpec.builder(names)
                .paramLabel(label(option.form(), name))
                .description(option.says()
                        + offBy(name, byDefault)
                        + (option.says().contains("(default: ") ? "" : " (default: " + shown(option, byDefault) + ")"));
        if (option.form().isList()) {
            return builder.type(List.class)
                    .auxiliaryTypes(String.class)
                    .splitRegex(ValueSplitter.SEPARATOR)
                    .splitRegexSynopsisLabel(",")
                    .build();
        }
        Form<?> form = truth ? Form.truth() : option.form();
        return builder.type(
                        truth ? boolean.class : Object.class) // without an arity, so that a truth may have a value, too
                .initialValue(byDefault == null ? null : option.form().write(byDefault))
                .converters(text -> Converters.json(form, text))
                .build();
    }

    private static String offBy(String name, @Nullable Object byDefault) {
        return Boolean.TRUE.equals(byDefault) ? "; off by " + name + "=false" : "";
    }

    private static String name(OptionTable table, Option<?> option) {
        return "--" + table.setting(option);
    }

    /** Of a text what its name ends with. */
    private static String label(Form<?> form, String name) {
        return form instanceof EnumType<?> word
                ? String.join("|", word.constants().keySet())
                : ValueForm.of(form)
                        .label()
                        .orElse(name.substring(name.lastIndexOf('-') + 1).toUpperCase(Locale.ROOT));
    }

    private static <T> String shown(Option<T> option, @Nullable T value) {
        if (option.form() instanceof IntegerType<?> whole && value instanceof Number number) {
            return switch (whole.unit()) {
                case NONE -> number.toString();
                case MILLIS -> DurationText.ofMillis(number.longValue());
                case BYTES -> SizeText.ofBytes(number.longValue());
            };
        }
        return value == null || value instanceof List
                ? "none"
                : String.valueOf(option.form().write(value));
    }
}
