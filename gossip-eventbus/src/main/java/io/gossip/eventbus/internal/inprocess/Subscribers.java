/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.core.state.KeyChange;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Subscribers by topic, which is the name of a service or a prefix of keys. A change finds its own without visiting the others.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class Subscribers<T> {
    private final NavigableMap<String, Set<T>> byTopic = new TreeMap<>();

    public synchronized void add(String topic, T subscriber) {
        byTopic.computeIfAbsent(topic, first -> new LinkedHashSet<>(2)).add(subscriber);
    }

    public synchronized void remove(String topic, T subscriber) {
        Set<T> all = byTopic.get(topic);
        if (all != null && all.remove(subscriber) && all.isEmpty()) {
            byTopic.remove(topic);
        }
    }

    public synchronized boolean isEmpty() {
        return byTopic.isEmpty();
    }

    public synchronized boolean has(String topic) {
        return byTopic.containsKey(topic);
    }

    public synchronized void collectAll(Set<T> target) {
        byTopic.values().forEach(target::addAll);
    }

    public synchronized void collect(Collection<String> topics, Set<T> target) {
        for (String topic : topics) {
            target.addAll(byTopic.getOrDefault(topic, Set.of()));
        }
    }

    /** Collects the subscribers whose topic is a prefix of a changed key. */
    public synchronized void collectByPrefix(List<KeyChange> changes, Set<T> target) {
        Set<String> prefixes = new LinkedHashSet<>();
        for (KeyChange change : changes) {
            findPrefixes(change.key(), prefixes);
        }
        collect(prefixes, target);
    }

    /** Searches downwards from the key. If a topic is no prefix of it, the remaining ones are prefixes of what the two share. */
    private void findPrefixes(String key, Set<String> found) {
        String topic = byTopic.floorKey(key);
        while (topic != null) {
            if (key.startsWith(topic)) {
                found.add(topic);
                topic = byTopic.lowerKey(topic);
            } else {
                int shared = 0;
                while (topic.charAt(shared)
                        == key.charAt(shared)) { // the topic is lower, so it differs before either ends
                    shared++;
                }
                topic = byTopic.floorKey(key.substring(0, shared));
            }
        }
    }
}
