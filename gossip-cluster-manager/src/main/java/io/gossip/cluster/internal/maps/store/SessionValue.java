/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A stored web session: a state-based CRDT with one last-write-wins register for each attribute.
 *
 * <p>A replica {@linkplain #join joins} each copy that it receives with its own, so it never loses a change that it has
 * acknowledged, in whatever order the writes arrive. Attributes stay serialized, so no class of the application runs.
 * {@link SessionFormat} has the encoding. Nobody modifies the map or the buffers of a value.
 *
 * @param header the fields that vertx-web defines
 * @param lineage identifies the copy without stamps from which this one descends; stamps of two lineages are not comparable
 * @param clock the stamp of the latest write, on a hybrid logical clock
 * @param floor the removals up to this stamp are no longer listed
 * @param attributes by name, with the removed ones
 */
public record SessionValue(
        Header header, int lineage, long clock, long floor, SortedMap<String, Attribute> attributes) {
    /** A removal is listed while it is one of this many latest ones, and for at least {@link #REMOVAL_MILLIS}. */
    private static final int KEPT_REMOVALS = 32;

    private static final long REMOVAL_MILLIS = 60_000;

    /** This many writers have stamps of their own. */
    private static final int WRITERS = 128;

    private static final Comparator<Attribute> PRECEDENCE = Comparator.comparingLong(Attribute::stamp)
            .thenComparing(Attribute::form, Comparator.nullsLast(Comparator.naturalOrder()))
            .thenComparingLong(Attribute::parent);

    /** The fields that precede the attributes. Only vertx-web's own store compares the version. */
    public record Header(String id, long timeoutMillis, long accessedMillis, int version) {}

    /**
     * The latest write to an attribute.
     *
     * @param form the name and the value as vertx-web serializes them; null for a removal
     * @param stamp the session's clock at this write
     * @param parent the stamp of the write that this one replaced
     */
    public record Attribute(@Nullable ByteBuffer form, long stamp, long parent) {}

    /** A request's change to an attribute. A form is null if the attribute is absent. */
    public record Change(
            String name,
            @Nullable ByteBuffer before,
            @Nullable ByteBuffer after) {}

    /** {@return the first value of a lineage} */
    public static SessionValue of(Header header, int lineage, Map<String, ByteBuffer> forms) {
        SortedMap<String, Attribute> attributes = new TreeMap<>();
        forms.forEach((name, form) -> attributes.put(name, new Attribute(form, 0, -1)));
        return new SessionValue(header, lineage, 0, -1, attributes);
    }

    public @Nullable ByteBuffer form(String name) {
        Attribute attribute = attributes.get(name);
        return attribute == null ? null : attribute.form();
    }

    /** {@return whether another request has given one of the changed attributes another value} */
    public boolean conflictsWith(Collection<Change> changes) {
        for (Change change : changes) {
            ByteBuffer form = form(change.name());
            if (!Objects.equals(form, change.before()) && !Objects.equals(form, change.after())) {
                return true;
            }
        }
        return false;
    }

    /** {@return whether one of the changes, which were written with this stamp, has lost to a write that had not seen it} */
    public boolean overrules(Collection<Change> changes, long stamp) {
        for (Change change : changes) {
            Attribute winner = attributes.get(change.name());
            if (!Objects.equals(form(change.name()), change.after()) && (winner == null || winner.parent() < stamp)) {
                return true;
            }
        }
        return false;
    }

    /**
     * {@return the value after a write under the given id} A write without changes is a renewal.
     *
     * @param writer becomes the low bits of the stamp. Equal stamps are decided for each attribute, so both writes could lose one.
     */
    public SessionValue with(String id, Collection<Change> changes, long wallMillis, int writer) {
        long earliest = VersionedMapEntry.nextTimestamp(clock, wallMillis);
        long stamp = earliest + Math.floorMod(writer - earliest, WRITERS);
        SortedMap<String, Attribute> next = new TreeMap<>(attributes);
        for (Change change : changes) {
            Attribute replaced = next.get(change.name());
            next.put(change.name(), new Attribute(change.after(), stamp, replaced == null ? floor : replaced.stamp()));
        }
        long nextFloor = next.size() > KEPT_REMOVALS ? dropOldRemovals(next.values(), wallMillis) : floor;
        int version = header.version() + (changes.isEmpty() ? 0 : 1);
        return new SessionValue(
                new Header(id, header.timeoutMillis(), wallMillis, version), lineage, stamp, nextFloor, next);
    }

    private long dropOldRemovals(Collection<Attribute> all, long wallMillis) {
        long nextFloor = all.stream()
                .filter(attribute -> attribute.form() == null)
                .map(Attribute::stamp)
                .sorted(Comparator.reverseOrder())
                .skip(KEPT_REMOVALS)
                .filter(stamp -> VersionedMapEntry.wallMillisOf(stamp) < wallMillis - REMOVAL_MILLIS)
                .reduce(floor, Math::max);
        all.removeIf(attribute -> attribute.form() == null && attribute.stamp() <= nextFloor);
        return nextFloor;
    }

    /** {@return the value with the writes of both; null if the other one adds nothing, or has another lineage} */
    @Nullable
    SessionValue join(SessionValue other) {
        if (lineage != other.lineage) {
            return null;
        }
        SortedMap<String, Attribute> joined = new TreeMap<>(attributes);
        boolean differs = joined.entrySet()
                .removeIf(own -> own.getValue().stamp() <= other.floor && !other.attributes.containsKey(own.getKey()));
        for (Map.Entry<String, Attribute> theirs : other.attributes.entrySet()) {
            Attribute own = attributes.get(theirs.getKey());
            if (own == null ? theirs.getValue().stamp() > floor : PRECEDENCE.compare(theirs.getValue(), own) > 0) {
                joined.put(theirs.getKey(), theirs.getValue());
                differs = true;
            }
        }
        if (!differs && other.clock <= clock && other.floor <= floor) {
            return null;
        }
        SessionValue later = other.clock > clock ? other : this;
        return new SessionValue(later.header, lineage, later.clock, Math.max(floor, other.floor), joined);
    }
}
