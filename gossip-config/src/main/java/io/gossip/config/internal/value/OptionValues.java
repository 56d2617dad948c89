/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.value;

import io.gossip.transport.option.Option;
import io.gossip.transport.option.OptionException;
import io.gossip.transport.option.OptionTable;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The values that one object has for the options of a table.
 *
 * <p><b>Threads:</b> confined.
 */
public final class OptionValues {
    private final OptionTable table;
    private final Map<String, Object> set;

    /** All defaults. */
    public OptionValues(OptionTable table) {
        this.table = table;
        this.set = new HashMap<>();
    }

    /** A copy. Values are shared: those that can change have to be copied by their owner. */
    public OptionValues(OptionValues other) {
        this.table = other.table;
        this.set = new HashMap<>(other.set);
    }

    /** {@return the value of an option that always has one} */
    public <T> T get(Option<T> option) {
        return Objects.requireNonNull(find(option), option.name());
    }

    /** {@return the value of an option; null if it is not set and has no default} */
    // Only set() puts values, and of the type of their option.
    @SuppressWarnings("unchecked")
    public <T> @Nullable T find(Option<T> option) {
        T value = (T) set.get(option.name());
        return value != null ? value : option.byDefault();
    }

    /** {@return whether somebody gave the option a value} */
    public boolean isSet(Option<?> option) {
        return set.containsKey(option.name());
    }

    /**
     * Sets an option.
     *
     * @param value its value; null for the default
     * @throws OptionException if it cannot have this value
     */
    public <T> void set(Option<T> option, @Nullable T value) {
        if (value == null) {
            set.remove(option.name());
        } else {
            set.put(option.name(), option.form().checked(option.name(), value));
        }
    }

    /** Takes over what others have for an option. */
    public <T> void copy(Option<T> option, OptionValues others) {
        set(option, others.isSet(option) ? others.find(option) : null);
    }

    /**
     * Reads options; null stands for the default, as if the name were absent.
     *
     * @param json what {@link #toJson()} wrote, or somebody by hand
     * @throws IllegalArgumentException naming the option, for an unknown one or a value that it cannot have
     */
    public void read(JsonObject json) {
        for (String name : json.fieldNames()) {
            Option<?> option = table.named(name);
            Object value = json.getValue(name);
            if (value == null) {
                set.remove(name);
            } else {
                set.put(name, option.form().read(name, value));
            }
        }
    }

    /** {@return all options that have a value, defaults included} */
    public JsonObject toJson() {
        JsonObject json = new JsonObject();
        table.options().forEach(option -> write(option, json));
        return json;
    }

    private <T> void write(Option<T> option, JsonObject json) {
        T value = find(option);
        if (value != null) {
            json.put(option.name(), option.form().write(value));
        }
    }

    /** {@return the options that have another value in others, in the order of the table} */
    public List<Option<?>> differences(OptionValues others) {
        return table.options().stream()
                .filter(option -> !Objects.equals(find(option), others.find(option)))
                .toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OptionValues that
                && table == that.table
                && differences(that).isEmpty();
    }

    @Override
    public int hashCode() {
        return toJson().hashCode();
    }
}
