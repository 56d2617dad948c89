/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.sessions;

import io.gossip.cluster.internal.maps.SessionTable.Row;
import io.gossip.cluster.internal.maps.store.SessionFormat;
import io.gossip.cluster.internal.maps.store.SessionValue;
import io.gossip.cluster.internal.maps.store.SessionValue.Change;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Future;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.AbstractSession;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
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
    private SessionWriter writer;
    private ChangeTracker tracker = new ChangeTracker();
    private @Nullable UnreadAttributes unread;
    private Future<Void> lastWrite = Future.succeededFuture();
    private @Nullable String formerId;

    /** The logouts that are not confirmed. A use after one makes this an empty session with a new id, which does not wait for them. */
    private final List<Logout> logouts = new ArrayList<>();

    /** The end of what a writer has stored, after its last write. */
    private static final class Logout {
        final SessionWriter writer;
        final Future<Void> lastWrite;

        @Nullable
        Future<Void> attempt;

        Logout(SessionWriter writer, Future<Void> lastWrite) {
            this.writer = writer;
            this.lastWrite = lastWrite;
        }

        Future<Void> confirm(Sessions target) {
            if (attempt == null || attempt.failed()) {
                attempt = after(lastWrite, () -> writer.end(target));
            }
            return attempt;
        }
    }

    WebSession(Sessions home, String id, long timeoutMillis) {
        this.home = home;
        this.writer = new SessionWriter(timeoutMillis);
        setId(id);
        setTimeout(timeoutMillis);
    }

    static WebSession load(Sessions home, String id, Row row) {
        SessionValue.Header header = SessionFormat.readHeader(ByteBuffer.wrap(row.bytes()));
        WebSession session = new WebSession(home, id, header.timeoutMillis());
        session.setLastAccessed(header.accessedMillis());
        session.setVersion(header.version());
        session.loadAttributes(row);
        return session;
    }

    private synchronized void loadAttributes(Row row) {
        Map<String, Object> objects = super.data();
        int[] bounds = SessionFormat.bounds(row.bytes());
        if (bounds == null) {
            SessionValue value = AttributeCodec.readSession(row.bytes(), objects);
            objects.forEach((name, object) -> tracker.loaded(name, object, Objects.requireNonNull(value.form(name))));
            writer.loaded(home, id(), row, value);
            return;
        }
        unread = new UnreadAttributes(row.bytes(), bounds, form -> {
            String name = SessionFormat.nameOf(form);
            Object object = AttributeCodec.read(name, form);
            objects.put(name, object);
            tracker.loaded(name, object, form);
        });
        writer.loaded(home, id(), row, null);
    }

    synchronized Future<Void> store(Sessions target, ClassLoader loader) {
        if (!target.name().equals(home.name())) {
            return Future.failedFuture(new IllegalArgumentException("Cannot store a session of the map '" + home.name()
                    + "' in the map '" + target.name() + "'. Copy its attributes into a session from createSession"));
        }
        logouts.removeIf(logout -> logout.attempt != null && logout.attempt.succeeded());
        if (logouts.isEmpty()) {
            return write(target, loader);
        }
        Future<?> ended = Future.join(
                logouts.stream().map(logout -> logout.confirm(target)).toList());
        return Future.join(ended, write(target, loader)).mapEmpty();
    }

    private Future<Void> write(Sessions target, ClassLoader loader) {
        if (isDestroyed()) {
            return Future.succeededFuture();
        }
        SessionWriter own = writer;
        String id = id();
        List<Change> changes;
        try {
            changes = tracker.takeChanges(super.data());
        } catch (RuntimeException notWritable) { // an old id ends nevertheless
            return enqueue(() -> own.leaveOldId(target, id).transform(left -> Future.failedFuture(notWritable)));
        }
        return enqueue(() -> own.store(target, id, changes, loader)
                .recover(failure -> adoptWinners(own, loader).transform(adopted -> Future.failedFuture(failure))));
    }

    /** Ends the old id and writes the new one, which the browser may have already. The put that follows reports an ended session. */
    synchronized Future<Void> move(Sessions target, ClassLoader loader) {
        return store(target, loader)
                .recover(failure -> failure instanceof SessionWriter.Ended
                        ? Future.succeededFuture()
                        : Future.failedFuture(failure));
    }

    /** Lets a copy that lives on, as in a WebSocket, continue from the values to which it has lost. */
    private Future<?> adoptWinners(SessionWriter own, ClassLoader loader) {
        return Future.join(own.takeCorrections().stream()
                .map(correction -> {
                    ByteBuffer form = correction.after();
                    return home.serialization()
                            .read(
                                    form == null ? 0 : form.remaining(),
                                    loader,
                                    () -> Optional.ofNullable(form)
                                            .map(present -> AttributeCodec.read(correction.name(), present)))
                            .andThen(read -> {
                                if (read.result() != null) {
                                    adopt(own, correction, read.result().orElse(null));
                                }
                            });
                })
                .toList());
    }

    private synchronized void adopt(SessionWriter own, Change correction, @Nullable Object winner) {
        if (own.equals(writer)) {
            tracker.adopt(correction, winner, super.data());
        }
    }

    private Future<Void> enqueue(Supplier<Future<Void>> write) {
        lastWrite = after(lastWrite, write);
        return lastWrite;
    }

    private static Future<Void> after(Future<Void> earlier, Supplier<Future<Void>> write) {
        return (earlier.isComplete() ? Future.<Void>succeededFuture() : earlier).transform(any -> write.get());
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public synchronized <T> @Nullable T get(String name) {
        return isEmpty() ? null : (T) dataWith(name).get(name);
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public synchronized <T> @Nullable T remove(String name) {
        return isEmpty() ? null : (T) dataWith(name).remove(name);
    }

    @Override
    public synchronized Session putIfAbsent(String name, Object value) {
        dataWith(name).putIfAbsent(name, value);
        return this;
    }

    /** The function runs outside an update of the map, because an attribute that it reads may be added to that. */
    @Override
    public synchronized Session computeIfAbsent(String name, Function<String, Object> function) {
        return dataWith(name).containsKey(name) ? this : put(name, function.apply(name));
    }

    /** {@return the attributes that have been read, of which the application may obtain the named one} */
    private Map<String, Object> dataWith(String name) {
        read(name);
        tracker.expose(name);
        return super.data();
    }

    private void read(String name) {
        if (unread != null) {
            unread.read(name);
        }
    }

    @Override
    public synchronized boolean isEmpty() {
        return super.isEmpty() && (unread == null || unread.isEmpty());
    }

    @Override
    public synchronized Map<String, Object> data() {
        if (unread != null) {
            unread.readAll();
            unread = null;
        }
        tracker.exposeAll();
        return super.data();
    }

    /** The superclass would call {@link #data}, after which a flush must serialize every mutable attribute. */
    @Override
    public synchronized Session put(String name, @Nullable Object value) {
        read(name);
        super.data().compute(name, (same, former) -> value);
        return this;
    }

    /** vertx-web does not flush every destroyed session, so a logout cannot wait for that. */
    @Override
    public synchronized void destroy() {
        super.destroy();
        logouts.add(new Logout(writer, lastWrite));
        tracker = new ChangeTracker();
        unread = null;
        writer = new SessionWriter(timeout());
        lastWrite = Future.succeededFuture();
        home.put(this)
                .onFailure(failure -> LOG.log(
                        Level.WARNING,
                        "A destroyed session may still be valid. Flush it to handle this failure",
                        failure));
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
