/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import io.gossip.persistence.FileMemberStore;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.persistence.MemberLogProvider;
import io.gossip.transport.store.MemberStore;
import java.nio.file.Path;

/** Supplies the member log of a {@code consistent-data-dir} to a node, which does not depend on this module. */
public final class MemberLogs implements MemberLogProvider {
    @Override
    public MemberStore in(Path directory, Environment environment) {
        return new MemberLog(environment.disk(), environment::currentTimeMillis, directory);
    }

    @Override
    public boolean isIn(Path directory, MemberStore store) {
        return store instanceof FileMemberStore file
                && file.directory()
                        .toAbsolutePath()
                        .normalize()
                        .equals(directory.toAbsolutePath().normalize());
    }
}
