/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.index;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.ownership.Rendezvous;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.ServiceProvider;
import io.gossip.eventbus.internal.snapshot.ImmutableNameTree;
import io.gossip.eventbus.internal.snapshot.OfferStamp;
import io.gossip.eventbus.internal.snapshot.PredicateBinarySearch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The one definition of a provider: a listed offer of a ready member. The index also has all other offers, with their states.
 *
 * <p>It holds each offer twice, by member and by name. An update compares one stamp for each member, reads the members that have
 * changed, and replaces the services in which their offers differ. All other services stay the same objects, with the results of their
 * lookups.
 *
 * <p>An event bus service is no server. Only the methods about offers and {@link #providerCount} know it.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class ProviderIndex {
    private static final int MAX_DERIVED = 16;

    public static final ProviderIndex EMPTY =
            new ProviderIndex(List.of(), new ImmutableNameTree<>(), 0, true, new Version(new Object(), List.of()));

    /** What indexes with equal offers share: their identity, and the names that differ from those of the index that was updated. */
    private static final class Version {
        final Object identity = new Object();
        final Object baseIdentity;
        final List<String> changedNames;
        final BoundedCache<Object, Object> derived = new BoundedCache<>(MAX_DERIVED);

        Version(Object baseIdentity, List<String> changedNames) {
            this.baseIdentity = baseIdentity;
            this.changedNames = changedNames;
        }
    }

    /** In identity order. */
    private final List<MemberOffers> members;

    private final ImmutableNameTree<ServiceOffers> byName;
    private final int size;
    private final boolean isAlone;
    private final Version version;

    // Computed lazily. Two threads may race, and compute the same result.
    private volatile @Nullable Map<String, List<ServiceProvider>> services;

    private ProviderIndex(
            List<MemberOffers> members,
            ImmutableNameTree<ServiceOffers> byName,
            int size,
            boolean isAlone,
            Version version) {
        this.members = members;
        this.byName = byName;
        this.size = size;
        this.isAlone = isAlone;
        this.version = version;
    }

    /** {@return the index of an earlier or later snapshot} */
    ProviderIndex updatedTo(
            ImmutableSortedMemberTable table,
            Optional<String> readerZone,
            Function<MemberPicture, OfferStamp> stampOf,
            Predicate<MemberPicture> hasRequiredKeys) {
        List<MemberOffers> next = new ArrayList<>(table.size());
        int at = 0;
        int live = 0;
        int providers = 0;
        for (MemberPicture member : table) {
            while (at < members.size() && order(members.get(at).identity, member.identity()) < 0) {
                at++;
            }
            MemberOffers known = at < members.size() && members.get(at).identity.equals(member.identity())
                    ? members.get(at++)
                    : null;
            boolean isReplaced = isReplaced(table, member);
            OfferStamp stamp = stampOf.apply(member);
            if (known == null || !known.isCurrent(stamp, isReplaced, readerZone)) {
                known = new MemberOffers(member, stamp, hasRequiredKeys.test(member), isReplaced, readerZone, known);
            }
            next.add(known);
            live += member.isLive() ? 1 : 0;
            providers += known.providers;
        }
        Map<String, Map<NodeIdentity, List<IndexedOffer>>> changes = differences(members, next);
        ImmutableNameTree<ServiceOffers> tree = byName;
        for (Map.Entry<String, Map<NodeIdentity, List<IndexedOffer>>> change : changes.entrySet()) {
            ServiceOffers service = service(change.getKey()).with(change.getValue());
            tree = service.all.isEmpty() ? tree.without(change.getKey()) : tree.with(change.getKey(), service);
        }
        return new ProviderIndex(
                next,
                tree,
                providers,
                live < 2,
                changes.isEmpty() ? version : new Version(version.identity, List.copyOf(changes.keySet())));
    }

    private static int order(NodeIdentity left, NodeIdentity right) {
        return left.equals(right) ? 0 : left.compareTo(right);
    }

    private static boolean isReplaced(ImmutableSortedMemberTable table, MemberPicture member) {
        return !member.isLive()
                && table.findByNodeId(member.identity().nodeId())
                        .filter(latest -> !latest.identity().equals(member.identity()))
                        .isPresent();
    }

    /** {@return for each name, the members whose offers of it differ, with the offers that they have afterwards} */
    private static Map<String, Map<NodeIdentity, List<IndexedOffer>>> differences(
            List<MemberOffers> before, List<MemberOffers> after) {
        Map<String, Map<NodeIdentity, List<IndexedOffer>>> changes = new HashMap<>();
        int from = 0;
        int to = 0;
        while (from < before.size() || to < after.size()) {
            int order;
            if (from == before.size() || to == after.size()) {
                order = from == before.size() ? 1 : -1;
            } else if (before.get(from).equals(after.get(to))) {
                from++;
                to++;
                continue;
            } else {
                order = order(before.get(from).identity, after.get(to).identity);
            }
            NodeIdentity member = (order <= 0 ? before.get(from) : after.get(to)).identity;
            Map<String, List<IndexedOffer>> old =
                    order <= 0 ? before.get(from++).byName() : Map.of();
            Map<String, List<IndexedOffer>> now = order >= 0 ? after.get(to++).byName() : new HashMap<>();
            old.keySet().forEach(name -> now.putIfAbsent(name, List.of()));
            now.forEach((name, offers) -> {
                if (!offers.equals(old.get(name))) {
                    changes.computeIfAbsent(name, first -> new LinkedHashMap<>(2))
                            .put(member, offers);
                }
            });
        }
        return changes;
    }

    /** {@return the sorted names of the services that a member's keys offer in any state, including its registered service} */
    public static List<String> namesOf(MemberPicture member) {
        return MemberOffers.published(member).stream()
                .map(OfferStatus::name)
                .distinct()
                .sorted()
                .toList();
    }

    private ServiceOffers service(String name) {
        return byName.getOrDefault(name, ServiceOffers.NONE);
    }

    /** {@return what a cache keeps in place of this index, which can be large} Indexes with the same one have equal offers. */
    public Object identity() {
        return version.identity;
    }

    /** {@return the same for the offers with one name} */
    public Object identity(String name) {
        return service(name).identity;
    }

    /** {@return the names of the services in which this index differs from another, which may be earlier or later} */
    public List<String> changedSince(ProviderIndex other) {
        if (version.equals(other.version)) {
            return List.of();
        }
        return version.baseIdentity.equals(other.identity())
                ? version.changedNames
                : List.copyOf(differences(other.members, members).keySet());
    }

    /**
     * Computes a small value from all offers, or returns the one that was computed before.
     *
     * @param key stands for the function
     */
    public <T> T derive(Object key, Class<T> type, Supplier<T> function) {
        return derive(version.derived, key, type, function);
    }

    /** Does the same for a value that is computed from the selected offers of one service, and is about as large as they are. */
    public <T> T derive(String name, Selection selection, Object key, Class<T> type, Supplier<T> function) {
        ServiceOffers service = service(name);
        return service.all.isEmpty() // all unknown names share this object
                ? function.get()
                : derive(service.select(selection).derived(), key, type, function);
    }

    private static <T> T derive(BoundedCache<Object, Object> cache, Object key, Class<T> type, Supplier<T> function) {
        Object known = cache.get(key);
        if (known != null) {
            return type.cast(known);
        }
        T value = function.get();
        cache.put(key, value, 1);
        return value;
    }

    /** {@return the names that have an offer in any state, sorted} */
    public Set<String> offerNames() {
        Set<String> names = new LinkedHashSet<>();
        byName.forEach((name, service) -> {
            if (!service.shown().isEmpty()) {
                names.add(name);
            }
        });
        return names;
    }

    /** {@return the offers in any state, sorted by name, and then in identity order} */
    public List<OfferStatus> offers() {
        List<OfferStatus> all = new ArrayList<>();
        byName.forEach((name, service) -> all.addAll(service.shown()));
        return all;
    }

    /** {@return the offers of a service in any state, in identity order} */
    public List<OfferStatus> offers(String name) {
        return service(name).shown();
    }

    /** {@return whether the keys of a member that has not left list an offer} */
    public boolean hasListings(NodeIdentity member) {
        int at = PredicateBinarySearch.firstIndex(0, members.size(), i -> order(members.get(i).identity, member) >= 0);
        return at < members.size() && members.get(at).identity.equals(member) && members.get(at).hasListings;
    }

    /** {@return the number of providers of a service, including those on the event bus} */
    public int providerCount(String name) {
        return (int) service(name).all.stream().filter(IndexedOffer::isProvider).count();
    }

    /** {@return why a caller finds no provider, for its exception} */
    public String explain(String name, Selection selection) {
        List<OfferStatus> selected = offers(name).stream()
                .filter(offer -> !offer.listing().isBus() && selection.matches(offer.listing()))
                .toList();
        if (selected.stream()
                .anyMatch(offer -> offer.state().isProvider() && offer.listing().address() == null)) {
            return "its registered host is not an address with a port";
        } else if (!selected.isEmpty()) {
            return OfferStatus.summary(selected);
        } else if (!offers(name).isEmpty()) {
            return offers(name).stream().allMatch(offer -> offer.listing().isBus())
                    ? "it is offered only on the event bus"
                    : "no offer matches the selection";
        }
        return isAlone ? "this member is alone" : "no offer with this name is known";
    }

    /** {@return the names that have a server as a provider, sorted} */
    public Set<String> names() {
        return services().keySet();
    }

    /** {@return the providers of each service, sorted by name} */
    public Map<String, List<ServiceProvider>> services() {
        Map<String, List<ServiceProvider>> known = services;
        if (known == null) {
            Map<String, List<ServiceProvider>> sorted = new TreeMap<>();
            byName.forEach((name, service) -> sorted.put(name, service.select(Selection.ALL).listed));
            sorted.values().removeIf(List::isEmpty);
            known = Collections.unmodifiableMap(sorted);
            services = known;
        }
        return known;
    }

    /** {@return the number of services that have a provider, including those on the event bus} */
    public int serviceCount() {
        return derive("serviceCount", Integer.class, () -> (int)
                offerNames().stream().filter(name -> providerCount(name) > 0).count());
    }

    /** {@return the number of providers of all services, including those on the event bus} */
    public int size() {
        return size;
    }

    /** {@return the providers that have an address, including paused ones and those of all zones, in identity order} */
    public List<Provider> providers(String name, Selection selection) {
        return service(name).select(selection).callable();
    }

    /** {@return the providers in identity order} */
    public List<Listing> listings(String name, Selection selection) {
        return service(name).select(selection).listings();
    }

    /** {@return the providers as the public lookups return them} */
    public List<ServiceProvider> listed(String name, Selection selection) {
        return service(name).select(selection).listed;
    }

    /** {@return the offers of members that would be ready if they responded} */
    public List<Provider> unresponsive(String name, Selection selection, Predicate<NodeIdentity> counts) {
        return SelectedProviders.callable(service(name).all.stream()
                .filter(offer -> offer.isCallable()
                        && !offer.isProvider()
                        && selection.matches(offer.listing())
                        && counts.test(offer.member())));
    }

    public Map<String, String> metadata(ServiceProvider provider) {
        IndexedOffer offer = find(provider);
        return offer == null ? Map.of() : offer.listing().metadata();
    }

    public List<Long> shards(ServiceProvider provider) {
        IndexedOffer offer = find(provider);
        return offer == null ? List.of() : offer.listing().shards();
    }

    /** {@return the providers that are not paused; all of them if all are} */
    public List<ServiceProvider> preferred(List<ServiceProvider> providers) {
        List<ServiceProvider> running =
                providers.stream().filter(provider -> !isLastResort(provider)).toList();
        return running.isEmpty() || running.size() == providers.size() ? providers : running;
    }

    /** {@return the same among the {@link #listed} providers} */
    public List<ServiceProvider> preferred(String name, Selection selection) {
        return service(name).select(selection).preferred;
    }

    private boolean isLastResort(ServiceProvider provider) {
        IndexedOffer offer = find(provider);
        return offer != null && offer.isLastResort();
    }

    private @Nullable IndexedOffer find(ServiceProvider provider) {
        return service(provider.service().type()).find(provider);
    }

    public Optional<ServiceProvider> owner(String name, Selection selection, String key) {
        Rendezvous<IndexedOffer> candidates = service(name).select(selection).candidates();
        long keyHash = Rendezvous.hash(key);
        return candidates.size() == 0
                ? Optional.empty()
                : Optional.of(candidates.owner(keyHash).provider());
    }

    public List<ServiceProvider> owners(String name, Selection selection, String key, int count) {
        return service(name)
                .select(selection)
                .candidates()
                .owners(Rendezvous.hash(key), count, IndexedOffer::zone)
                .stream()
                .map(IndexedOffer::provider)
                .toList();
    }
}
