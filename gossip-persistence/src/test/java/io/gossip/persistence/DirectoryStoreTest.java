/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.persistence.DirectoryStore;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import io.gossip.transport.store.MemberStore;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a node that has both a {@code data-dir} and a {@code consistent-data-dir}. */
class DirectoryStoreTest {
    private static final MemberMemory.Key KEY = new MemberMemory.Key("key", "value", Optional.empty());

    private final Vertx vertx = Vertx.vertx();
    private final Path root;

    DirectoryStoreTest(@TempDir Path root) {
        this.root = root;
    }

    @AfterEach
    void closeVertx() {
        vertx.close().await();
    }

    @ParameterizedTest
    @ValueSource(strings = {"keys", "raft"})
    void theKeysAreKeptAndTheRaftDirectoryIsLocked(String dataDir) throws IOException {
        run(with(dataDir), "a");
        MemberStore store = with(dataDir);

        assertThat(store.open().keys()).containsExactly(KEY);
        assertThatIOException()
                .isThrownBy(with("other")::open)
                .withMessageContainingAll("consistent-data-dir", "in use");
        store.close();
    }

    @Test
    void theIdentityOutlastsTheDataDirectory() throws IOException {
        run(with("keys"), "a");

        MemberMemory memory = run(with("empty"), "a");

        assertThat(memory.owner()).contains(new MemberMemory.Owner("cluster", "a"));
        assertThat(memory.highestGeneration()).contains(new MemberMemory.Generation(7));
        assertThat(memory.keys()).isEmpty();
    }

    @Test
    void directoriesOfTwoNodesAreRejectedAndUnlocked() throws IOException {
        run(with("keys"), "a");
        run(new FileMemberStore(root.resolve("other")), "b");

        assertThatIOException().isThrownBy(with("other")::open).withMessageContainingAll("'a'", "'b'");
        assertThat(run(with("keys"), "a").keys()).containsExactly(KEY);
    }

    private MemberStore with(String dataDir) {
        return new DirectoryStore(
                root.resolve("raft"), Environment.of(vertx), new FileMemberStore(root.resolve(dataDir)));
    }

    private static MemberMemory run(MemberStore store, String nodeId) throws IOException {
        MemberMemory found = store.open();
        store.append(List.of(
                new MemberRecord.OwnedBy(new MemberMemory.Owner("cluster", nodeId)),
                new MemberRecord.GenerationUsed(7),
                new MemberRecord.KeySet(KEY)));
        store.close();
        return found;
    }
}
