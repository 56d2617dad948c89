/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.spi.file.FileResolver;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** Resolves files as Vert.x does, but creates its cache directory and shutdown hook only for a process that reads a file. */
final class LazyFileResolver implements FileResolver {
    private @Nullable FileResolver resolver;

    @Override
    public File resolve(String name) {
        if (resolver == null) {
            resolver = FileResolver.fileResolver(new FileSystemOptions());
        }
        return resolver.resolve(name);
    }

    @Override
    public void close() {
        FileResolver open = resolver;
        resolver = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
