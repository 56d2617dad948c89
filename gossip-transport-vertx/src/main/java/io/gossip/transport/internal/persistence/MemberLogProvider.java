/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.persistence;

import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.store.MemberStore;
import java.nio.file.Path;

/** The service by which {@code gossip-persistence} supplies its member log. */
public interface MemberLogProvider {
    /** {@return a store for the identity and the peers in a directory, which is not open yet} */
    MemberStore in(Path directory, Environment environment);

    /** {@return whether a store is the member log of a directory} */
    boolean isIn(Path directory, MemberStore store);
}
