/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.disk;

import java.util.List;
import java.util.function.Consumer;

/** A file or directory, apart from its name. {@link Volume} explains why it has two states. */
final class Inode {
    /** A file has no entries, and a directory has no content. */
    record State(Content content, Entries entries) {}

    private final boolean isDirectory;
    private final State present = new State(new Content(), new Entries());
    private State ahead = new State(new Content(), new Entries());

    Inode(boolean isDirectory) {
        this.isDirectory = isDirectory;
    }

    boolean isDirectory() {
        return isDirectory;
    }

    /** {@return the result of the operations whose time has come} */
    State present() {
        return present;
    }

    /** {@return the result of all operations that have been issued} */
    State ahead() {
        return ahead;
    }

    void rewind() {
        ahead = new State(present.content().copy(), present.entries().copy());
    }

    /** Makes a change that takes no time and is durable. */
    void set(Consumer<State> change) {
        for (State state : List.of(present, ahead)) {
            change.accept(state);
            state.content().force();
            state.entries().force();
        }
    }
}
