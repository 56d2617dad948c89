/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.persistence;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import io.gossip.transport.store.MemberStore;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The store of a node that has a {@code consistent-data-dir}. It locks that directory, and keeps the cluster id, the node
 * id, the generation and the {@linkplain DirectoryPeers peers} there. If the application has given the node a store of its own, that one
 * has the keys and the peers.
 *
 * <p>The generation orders the processes that claim one Raft log, and the node id reveals a copy of the directory. So the
 * directory has both, even if the application's store has them too.
 */
public final class DirectoryStore implements MemberStore {
    private final Path directory;
    private final MemberStore main;
    private final boolean storesKeys;

    /** The log of the directory, if the application's store is elsewhere. */
    private final @Nullable MemberStore identity;

    private volatile List<MemberMemory.Peer> storedPeers = List.of();
    private volatile @Nullable DirectoryPeers peers;
    private Supplier<Future<Void>> closeFiles = Future::succeededFuture;

    /**
     * Creates a store. {@code own} is the application's.
     *
     * @throws IllegalStateException if {@code gossip-persistence} is missing
     */
    public DirectoryStore(Path directory, Environment environment, @Nullable MemberStore own) {
        MemberLogProvider logs = ServiceLoader.load(MemberLogProvider.class, MemberLogProvider.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "consistent-data-dir is set, but gossip-persistence is not on the class path. Add the dependency"
                                + " io.gossip:gossip-persistence, and keep its META-INF/services in a shaded jar"));
        this.directory = directory;
        this.storesKeys = own != null;
        this.main = own == null ? logs.in(directory, environment) : own;
        this.identity = own == null || logs.isIn(directory, own) ? null : logs.in(directory, environment);
    }

    public Path directory() {
        return directory;
    }

    public boolean storesKeys() {
        return storesKeys;
    }

    /**
     * Passes the peers that only the directory remembers to {@code contact}, as soon as this node may contact them.
     *
     * @return the records that must be durable before the node starts
     */
    public List<MemberRecord> recallPeers(
            NodeIdentity self, boolean hasSeeds, Consumer<List<MemberMemory.Peer>> contact) {
        if (storesKeys) {
            return List.of();
        }
        DirectoryPeers recalled = new DirectoryPeers(self, hasSeeds, storedPeers, contact);
        storedPeers = List.of();
        peers = recalled;
        return recalled.areWithheld() ? List.of(new MemberRecord.PeersKnown(List.of())) : List.of();
    }

    /** Passes on the voters that the Raft log had at the start. Confined to the node's context. */
    public void foundVoters(List<String> voters) {
        DirectoryPeers recalled = peers;
        if (recalled != null) {
            recalled.confirm(voters);
        }
    }

    /** Sets the action that closes the other files before the directory is unlocked. Confined to the node's context. */
    public void beforeUnlock(Supplier<Future<Void>> action) {
        closeFiles = action;
    }

    Future<Void> closeFiles() {
        return closeFiles.get();
    }

    @Override
    public MemberMemory open() throws IOException {
        MemberMemory memory = storesKeys ? main.open() : openDirectory(main);
        if (!storesKeys) {
            storedPeers = memory.peers();
            return new MemberMemory(memory.owner(), memory.highestGeneration(), List.of(), Map.of(), List.of());
        }
        try {
            return identity == null ? memory : merge(memory, openDirectory(identity));
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private static MemberMemory openDirectory(MemberStore log) throws IOException {
        try {
            return log.open();
        } catch (IOException e) {
            throw new IOException("Cannot use consistent-data-dir: " + e.getMessage(), e);
        }
    }

    private MemberMemory merge(MemberMemory own, MemberMemory here) throws IOException {
        if (own.owner().isPresent() && here.owner().isPresent() && !own.owner().equals(here.owner())) {
            throw new IOException("consistent-data-dir " + directory + " belongs to "
                    + describe(here.owner().get())
                    + ", but " + main + " belongs to " + describe(own.owner().get())
                    + ". Give the member the two directories that it used together");
        }
        return new MemberMemory(
                own.owner().or(here::owner),
                Stream.concat(own.highestGeneration().stream(), here.highestGeneration().stream())
                        .max(Comparator.comparing(MemberMemory.Generation::value, Long::compareUnsigned)),
                own.keys(),
                own.configured(),
                own.peers());
    }

    private static String describe(MemberMemory.Owner owner) {
        return "node '" + owner.nodeId() + "' of cluster '" + owner.clusterId() + "'";
    }

    @Override
    public void append(List<MemberRecord> records) throws IOException {
        main.append(records.stream()
                .filter(record -> storesKeys || isIdentity(record) || record instanceof MemberRecord.PeersKnown)
                .map(this::withOwnAddress)
                .toList());
        if (identity != null && records.stream().anyMatch(DirectoryStore::isIdentity)) {
            identity.append(records.stream().filter(DirectoryStore::isIdentity).toList());
        }
    }

    private MemberRecord withOwnAddress(MemberRecord record) {
        DirectoryPeers recalled = peers;
        return recalled != null && record instanceof MemberRecord.PeersKnown known
                ? new MemberRecord.PeersKnown(recalled.withOwnAddress(known.peers()))
                : record;
    }

    private static boolean isIdentity(MemberRecord record) {
        return record instanceof MemberRecord.OwnedBy || record instanceof MemberRecord.GenerationUsed;
    }

    @Override
    public void close() {
        if (identity != null) {
            identity.close();
        }
        main.close();
    }

    @Override
    public String toString() {
        return identity == null ? main.toString() : main + " or " + identity;
    }
}
