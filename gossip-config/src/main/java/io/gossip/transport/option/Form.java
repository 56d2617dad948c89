/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.option;

import io.gossip.config.internal.text.EnvironmentText;
import io.gossip.config.internal.type.BooleanType;
import io.gossip.config.internal.type.DecimalType;
import io.gossip.config.internal.type.EnumType;
import io.gossip.config.internal.type.IntegerType;
import io.gossip.core.identity.Utf8;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Which values an option may have, and how JSON holds them.
 *
 * <p><b>Threads:</b> immutable.
 */
public interface Form<T> {
    /**
     * Reads a value.
     *
     * @param name the option, for the complaint
     * @param json what JSON holds, not null
     * @throws OptionException if it is of another type, or out of bounds
     */
    T read(String name, Object json);

    /** Whether a value has several parts, which people give one by one. */
    default boolean isList() {
        return false;
    }

    /**
     * Reads what people type; not yet checked for bounds, so that all that is wrong can be told at once.
     *
     * @param text as on a command line or in an environment variable
     * @return what JSON would hold
     * @throws IllegalArgumentException saying what is expected
     */
    default Object typed(String text) {
        return text;
    }

    /**
     * Checks a value.
     *
     * @param name the option, for the complaint
     * @param value what a program sets
     * @return what is to be kept: of a list a copy
     * @throws OptionException if it is out of bounds
     */
    default T checked(String name, T value) {
        return value;
    }

    /** {@return a value as JSON holds it} */
    default Object write(T value) {
        return value;
    }

    /** {@return whole numbers within bounds} */
    static Form<Integer> whole(int least, int most) {
        return new IntegerType<>(IntegerType.Unit.NONE, least, most, number -> (int) number);
    }

    /** {@return whole numbers of 64 bits} */
    static Form<Long> whole() {
        return new IntegerType<>(IntegerType.Unit.NONE, Long.MIN_VALUE, Long.MAX_VALUE, number -> number);
    }

    /** {@return spans of time in milliseconds} */
    static Form<Long> millis(long least, long most) {
        return new IntegerType<>(IntegerType.Unit.MILLIS, least, most, number -> number);
    }

    /** {@return numbers of bytes} */
    static Form<Long> bytes(long least, long most) {
        return new IntegerType<>(IntegerType.Unit.BYTES, least, most, number -> number);
    }

    /** {@return numbers of bytes that an array can have} */
    static Form<Integer> bytes(int least, int most) {
        return new IntegerType<>(IntegerType.Unit.BYTES, least, most, number -> (int) number);
    }

    /** {@return true or false} */
    static Form<Boolean> truth() {
        return new BooleanType();
    }

    /** {@return numbers above one, up to another} */
    static Form<Double> above(double bound, double most) {
        return new DecimalType(bound, most);
    }

    /** {@return texts in their order, each of which a rule is true} */
    static Form<List<String>> texts(BiConsumer<String, String> rule) {
        return list(text(rule), "strings");
    }

    /** {@return an object with options of its own} */
    static <T> Form<T> object(Function<JsonObject, T> reader, Function<T, JsonObject> writer) {
        return new Form<>() {
            @Override
            public T read(String name, Object json) {
                // What is there instead may be a secret in the wrong place: it is not quoted.
                OptionException.unless(json instanceof JsonObject, name, "must be an object");
                return reader.apply((JsonObject) json);
            }

            @Override
            public Object write(T value) {
                return writer.apply(value);
            }
        };
    }

    /** {@return values of a form, in their order} */
    static <E> Form<List<E>> list(Form<E> element, String elements) {
        return new Form<>() {
            @Override
            public boolean isList() {
                return true;
            }

            @Override
            public List<E> read(String name, Object json) {
                OptionException.unless(json instanceof JsonArray, name, "must be an array of " + elements);
                List<E> values = new ArrayList<>();
                for (Object one : (JsonArray) json) {
                    OptionException.unless(one != null, name, "must be an array of " + elements + ", one was null");
                    values.add(element.read(name, one));
                }
                return List.copyOf(values);
            }

            @Override
            public Object typed(String text) {
                return new JsonArray(EnvironmentText.split(text, EnvironmentText.SEPARATOR)
                        .map(element::typed)
                        .toList());
            }

            @Override
            public List<E> checked(String name, List<E> value) {
                return value.stream().map(one -> element.checked(name, one)).toList();
            }

            @Override
            public Object write(List<E> value) {
                return new JsonArray(value.stream().map(element::write).toList());
            }
        };
    }

    /** {@return one of a few constants, each with its word} */
    static <E extends Enum<E>> Form<E> word(E[] constants, Function<E, String> word) {
        Map<String, E> words = new LinkedHashMap<>();
        Arrays.stream(constants).forEach(constant -> words.put(word.apply(constant), constant));
        return new EnumType<>(words, word);
    }

    /** {@return text of which a rule is true, else it throws} */
    static Form<String> text(BiConsumer<String, String> rule) {
        return new Form<>() {
            @Override
            public String read(String name, Object json) {
                OptionException.unless(json instanceof String, name, mustBe("a string", json));
                return checked(name, (String) json);
            }

            @Override
            public String checked(String name, String value) {
                rule.accept(name, value);
                return value;
            }
        };
    }

    /** {@return the complaint that a value is something else than it must be} */
    static String mustBe(String expected, Object was) {
        if (was instanceof JsonObject || was instanceof JsonArray) {
            return "must be " + expected; // a whole part in the wrong place, with the secrets in it
        }
        return "must be " + expected + ", was "
                + (was instanceof Number ? was.toString() : "'" + Utf8.shortened(was.toString(), 200) + "'");
    }
}
