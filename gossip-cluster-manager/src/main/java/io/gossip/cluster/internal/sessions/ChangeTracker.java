/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.sessions;

import io.gossip.cluster.internal.maps.store.SessionValue.Change;
import io.gossip.common.internal.serialization.SessionSerialization;
import io.vertx.core.shareddata.ClusterSerializable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the attributes that a request has changed, also in place, by comparing their serialized forms. It serializes only
 * the objects that are new, and the mutable ones that the application has obtained.
 *
 * <p><b>Threads:</b> guarded by its session.
 */
final class ChangeTracker {
    private static final class Known {
        final Object object;
        final ByteBuffer form;

        /** The serialized form of the unchanged object; null for a loaded one, until that is needed. */
        @Nullable
        ByteBuffer unchanged;

        boolean isExposed;

        Known(Object object, ByteBuffer form) {
            this.object = object;
            this.form = form;
        }
    }

    private final Map<String, Known> known = new HashMap<>();
    private final List<Change> found = new ArrayList<>();
    private boolean areAllExposed;

    void loaded(String name, Object object, ByteBuffer form) {
        known.put(name, new Known(object, form));
    }

    /** Two copies of a custom object can serialize differently, as a hash set may, so it is compared with its own earlier form. */
    void expose(String name) {
        Known attribute = known.get(name);
        if (attribute == null || attribute.isExposed) {
            return;
        }
        attribute.isExposed = true;
        if (AttributeCodec.isCustom(name, attribute.form)) {
            try {
                attribute.unchanged = AttributeCodec.write(name, attribute.object);
            } catch (IllegalArgumentException notWritable) {
                attribute.unchanged = attribute.form; // the flush reports it
            }
        }
    }

    void exposeAll() {
        if (!areAllExposed) {
            areAllExposed = true;
            known.keySet().forEach(this::expose);
        }
    }

    /** Replaces a value that has lost a conflict with the winner, unless the application has changed it again. */
    void adopt(Change correction, @Nullable Object winner, Map<String, Object> objects) {
        String name = correction.name();
        Object object = objects.get(name);
        if (object != null) {
            compare(name, object);
        }
        Known own = object == null ? null : known.get(name);
        if (!Objects.equals(own == null ? null : own.form, correction.before())) {
            return;
        }
        objects.compute(name, (same, loser) -> winner);
        known.compute(
                name,
                (same, loser) -> winner == null ? null : new Known(winner, Objects.requireNonNull(correction.after())));
        expose(name);
    }

    /** {@return the changes since the last call that returned, oldest first} */
    List<Change> takeChanges(Map<String, Object> objects) {
        objects.forEach(this::compare);
        known.entrySet()
                .removeIf(attribute -> !objects.containsKey(attribute.getKey())
                        && found.add(new Change(attribute.getKey(), attribute.getValue().form, null)));
        List<Change> changes = List.copyOf(found);
        found.clear();
        return changes;
    }

    @SuppressWarnings("ReferenceEquality") // equals may ignore a part of the state
    private void compare(String name, Object object) {
        Known before = known.get(name);
        Known same = before != null && before.object == object ? before : null;
        if (same != null && !(isMutable(object) && same.isExposed)) {
            return;
        }
        ByteBuffer form = AttributeCodec.write(name, object);
        if (same != null && isUnchanged(name, same, form)) {
            return;
        }
        SessionSerialization.checkReadable(object);
        Known after = new Known(object, form);
        after.unchanged = name.equals(AttributeCodec.USER_HOLDER) ? AttributeCodec.write(name, object) : form;
        after.isExposed = true;
        known.put(name, after);
        if (before == null || !form.equals(before.form)) {
            found.add(new Change(name, before == null ? null : before.form, form));
        }
    }

    private static boolean isUnchanged(String name, Known attribute, ByteBuffer form) {
        if (form.equals(attribute.form)) {
            return true;
        }
        if (attribute.unchanged == null) { // reading alone can change the form, such as 1.50 to 1.5 in JSON
            attribute.unchanged = AttributeCodec.write(name, AttributeCodec.read(name, attribute.form));
        }
        return form.equals(attribute.unchanged);
    }

    private static boolean isMutable(Object object) {
        return object instanceof ClusterSerializable || object instanceof byte[]; // a Buffer is the former
    }
}
