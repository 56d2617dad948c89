/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.sessions;

import io.gossip.cluster.internal.maps.SessionTable.Row;
import io.gossip.cluster.internal.maps.store.SessionValue;
import io.gossip.cluster.internal.maps.store.SessionValue.Change;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Future;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.AbstractSession;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One request's copy of a session. A flush captures the changes at once, and writes them after the earlier flushes.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class WebSession extends AbstractSession {
    private static final Logger LOG = VertxAwareLoggerFactory.of(WebSession.class);

    private final Sessions home;
    private final SessionWriter writer;
    private ChangeTracker tracker = new ChangeTracker();
    private Future<Void> lastWrite = Future.succeededFuture();
    private @Nullable String formerId;
    private boolean wasFlushed;

    /** Whether it was destroyed since the last write. A later use makes it an empty session with a new id. */
    private boolean wasDestroyed;

    WebSession(Sessions home, String id, long timeoutMillis) {
        this.home = home;
        this.writer = new SessionWriter(timeoutMillis);
        setId(id);
        setTimeout(timeoutMillis);
    }

    static WebSession load(Sessions home, String id, Row row) {
        Map<String, Object> objects = new ConcurrentHashMap<>();
        SessionValue value = AttributeCodec.readSession(row.bytes(), objects);
        WebSession session = new WebSession(home, id, value.header().timeoutMillis());
        session.setLastAccessed(value.header().accessedMillis());
        session.setVersion(value.header().version());
        session.setData(objects);
        session.tracker.loaded(value, objects);
        session.writer.loaded(home, id, row, value);
        return session;
    }

    synchronized Future<Void> store(Sessions target, ClassLoader loader) {
        if (!target.name().equals(home.name())) {
            return Future.failedFuture(new IllegalArgumentException("Cannot store a session of the map '" + home.name()
                    + "' in the map '" + target.name() + "'. Copy its attributes into a session from createSession"));
        }
        wasFlushed = true;
        if (isDestroyed()) {
            return leaveOldId(target);
        }
        List<Change> changes;
        try {
            changes = tracker.takeChanges(super.data());
        } catch (RuntimeException notWritable) {
            return Future.failedFuture(notWritable);
        }
        String id = id();
        return enqueue(() -> writer.store(target, id, changes, loader));
    }

    synchronized Future<Void> leaveOldId(Sessions target) {
        String id = id();
        return enqueue(() -> writer.leaveOldId(target, id));
    }

    private Future<Void> enqueue(Supplier<Future<Void>> write) {
        boolean discards = wasDestroyed;
        wasDestroyed = false;
        lastWrite = (lastWrite.isComplete() ? Future.<Void>succeededFuture() : lastWrite).transform(earlier -> {
            if (discards) {
                writer.discard();
            }
            return write.get();
        });
        return lastWrite;
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public synchronized <T> @Nullable T get(String name) {
        tracker.expose(name);
        return isEmpty() ? null : (T) super.data().get(name);
    }

    @Override
    public synchronized Map<String, Object> data() {
        tracker.exposeAll();
        return super.data();
    }

    /** The superclass would call {@link #data}, after which a flush must serialize every mutable attribute. */
    @Override
    public synchronized Session put(String name, @Nullable Object value) {
        super.data().compute(name, (same, former) -> value);
        return this;
    }

    /** vertx-web does not flush by itself once a flush has succeeded, so a later logout cannot wait for that. */
    @Override
    public synchronized void destroy() {
        super.destroy();
        tracker = new ChangeTracker();
        wasDestroyed = true;
        if (wasFlushed) {
            home.put(this)
                    .onFailure(failure -> LOG.log(
                            Level.WARNING,
                            "A session that was destroyed after its flush may still be valid. Flush again to handle this failure",
                            failure));
        }
    }

    @Override
    public synchronized Session regenerateId() {
        if (formerId == null) {
            formerId = home.oldIds().issue(this);
        }
        setId(home.newId(id().length() / 2));
        return this;
    }

    @Override
    public synchronized boolean isRegenerated() {
        return formerId != null;
    }

    @Override
    public synchronized @Nullable String oldId() {
        return formerId;
    }

    /** The id may have changed again while the flush was under way, and the next one must then set the cookie. */
    @Override
    public synchronized void flushed(boolean skipsChecksum) {
        if (writer.isStoredAs(id())) {
            formerId = null;
        }
    }

    @Override
    public void setAccessed() {
        setLastAccessed(home.wallMillis());
    }

    /** The superclass would hash all attributes at each load, for a version check that this store does not make. */
    @Override
    protected int checksum() {
        return 0;
    }
}
