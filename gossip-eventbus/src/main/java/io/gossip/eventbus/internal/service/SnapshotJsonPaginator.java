/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.service;

import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.KeyList;
import io.gossip.eventbus.MemberList;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.MemberSummary;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.eventbus.internal.picture.SnapshotJsonWriter;
import io.gossip.eventbus.internal.snapshot.ImmutableMemberEntryTable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Splits long JSON replies into pages, so that each reply costs the event loop little however large the cluster is. All
 * pages of one read come from the same snapshot. Pages are measured in bytes, because an entry can have from 2 to
 * 60,000 of them.
 *
 * <p><b>Threads:</b> confined to the verticle's context.
 */
final class SnapshotJsonPaginator {
    static final int DEFAULT_PAGE_BYTES = 128 * 1024;
    private static final int MIN_PAGE_BYTES = 1024;
    private static final int MAX_PAGE_BYTES = 1024 * 1024;

    // The approximate JSON overhead of a member and of an entry. A page can exceed its size by one member or entry.
    private static final int MEMBER_BYTES = 200;
    private static final int ENTRY_BYTES = 60;

    private final Supplier<Future<ClusterPicture>> snapshots;
    private final PaginationSnapshotCache pinned;

    SnapshotJsonPaginator(Vertx vertx, Supplier<Future<ClusterPicture>> snapshots) {
        this.snapshots = snapshots;
        pinned = new PaginationSnapshotCache(vertx);
    }

    Future<JsonObject> snapshot(JsonRequestBody request) {
        return page(request, SnapshotJsonPaginator::snapshotPage);
    }

    Future<JsonObject> members(JsonRequestBody request) {
        return page(request, SnapshotJsonPaginator::membersPage);
    }

    Future<JsonObject> keys(JsonRequestBody request) {
        String prefix = request.has("prefix") ? request.text("prefix") : "";
        boolean reserved = request.boolOr("reserved", false);
        @Nullable String nodeId = request.textOrNull("node_id");
        return page(request, (picture, page) -> {
            MemberPicture member = (nodeId == null ? picture.member(picture.self()) : picture.member(nodeId))
                    .orElseThrow(() -> ReplyExceptionFactory.notFound("no member has the node id '" + nodeId
                            + "'; check it against the member list, or retry if the member has just started"));
            return keysPage(member, prefix, reserved, page);
        });
    }

    void close() {
        pinned.close();
    }

    private Future<JsonObject> page(JsonRequestBody request, PageRenderer renderer) {
        int bytes = pageBytes(request);
        if (!request.has("page")) {
            return snapshots.get().map(picture -> render(picture, null, new Page(0, 0, bytes), renderer));
        }
        SnapshotPageCursor at = SnapshotPageCursor.parse(request.text("page"));
        ClusterPicture picture = pinned.find(at.readerId())
                .orElseThrow(() -> ReplyExceptionFactory.notFound(
                        "page '" + at + "' has expired or does not exist: start over with the first page"));
        return Future.succeededFuture(render(picture, at, new Page(at.member(), at.entry(), bytes), renderer));
    }

    private JsonObject render(
            ClusterPicture picture, @Nullable SnapshotPageCursor at, Page page, PageRenderer renderer) {
        JsonObject json = renderer.render(picture, page);
        if (page.isLast) {
            if (at != null) {
                pinned.release(at.readerId());
            }
            return json.putNull("next");
        }
        long readerId = at == null ? pinned.pin(picture) : at.readerId();
        return json.put("next", new SnapshotPageCursor(readerId, page.member, page.entry).toString());
    }

    private static int pageBytes(JsonRequestBody request) {
        long bytes = request.integerOr("page_bytes", DEFAULT_PAGE_BYTES);
        if (bytes < MIN_PAGE_BYTES || bytes > MAX_PAGE_BYTES) {
            throw ReplyExceptionFactory.badRequest(
                    "\"page_bytes\" must be between " + MIN_PAGE_BYTES + " and " + MAX_PAGE_BYTES + ", was " + bytes);
        }
        return (int) bytes;
    }

    private static JsonObject snapshotPage(ClusterPicture picture, Page page) {
        JsonArray members = new JsonArray();
        while (page.member < picture.members().size() && !page.isFull()) {
            MemberPicture member = picture.members().get(page.member);
            JsonArray entries = new JsonArray();
            members.add(SnapshotJsonWriter.header(member).put("entries", entries));
            page.take(MEMBER_BYTES);
            addEntries(member.entries(), page, entries);
            if (page.entry >= member.entries().size()) {
                page.nextMember();
            }
        }
        page.isLast = page.member >= picture.members().size();
        return SnapshotJsonWriter.header(picture).put("members", members);
    }

    private static JsonObject membersPage(ClusterPicture picture, Page page) {
        List<MemberSummary> members = new ArrayList<>();
        for (; page.member < picture.members().size() && !page.isFull(); page.nextMember()) {
            members.add(picture.members().get(page.member).summary());
            page.take(MEMBER_BYTES);
        }
        page.isLast = page.member >= picture.members().size();
        return new MemberList(picture.sequence(), picture.clusterId(), members).toJson();
    }

    private static JsonObject keysPage(MemberPicture member, String prefix, boolean reserved, Page page) {
        List<KeyMutation> keys = new ArrayList<>();
        List<KeyMutation> entries = member.entries(prefix);
        for (; page.entry < entries.size() && !page.isFull(); page.entry++) {
            KeyMutation entry = entries.get(page.entry);
            if (ImmutableMemberEntryTable.isVisible(entry, reserved)) {
                keys.add(entry);
            }
            page.take(bytes(entry)); // skipped entries also take time
        }
        page.isLast = page.entry >= entries.size();
        return new KeyList(member.identity(), keys).toJson();
    }

    private static void addEntries(List<KeyMutation> entries, Page page, JsonArray target) {
        for (; page.entry < entries.size() && !page.isFull(); page.entry++) {
            KeyMutation entry = entries.get(page.entry);
            target.add(JsonFieldCodec.entry(entry));
            page.take(bytes(entry));
        }
    }

    private static int bytes(KeyMutation entry) {
        return entry.key().length() + entry.value().length() + ENTRY_BYTES;
    }

    /** Renders one page of a snapshot, and advances the page's position. */
    private interface PageRenderer {
        JsonObject render(ClusterPicture picture, Page page);
    }

    /** The position and the remaining capacity of the page that is being rendered. */
    private static final class Page {
        private int member;
        private int entry;
        private int bytesLeft;
        private boolean isLast;

        private Page(int member, int entry, int bytes) {
            this.member = member;
            this.entry = entry;
            bytesLeft = bytes;
        }

        private void take(int bytes) {
            bytesLeft -= bytes;
        }

        private boolean isFull() {
            return bytesLeft <= 0;
        }

        private void nextMember() {
            member++;
            entry = 0;
        }
    }
}
