/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import io.gossip.consistent.internal.state.Listing;
import io.gossip.consistent.internal.state.ListingQuery;

/** Encodes and decodes the fields of the messages for listings. */
final class ListingCodec {
    private static final ListingQuery.Kind[] KINDS = ListingQuery.Kind.values();

    private ListingCodec() {}

    static void write(RaftWireWriter out, ListingQuery query) {
        out.code(query.kind().code());
        out.text(query.prefix());
        out.textOrNull(query.after());
        out.number(query.limit());
    }

    static ListingQuery readQuery(RaftWireReader in) {
        return new ListingQuery(in.code(KINDS), in.text(), in.textOrNull(), in.smallNumber());
    }

    static void write(RaftWireWriter out, VoterReport report) {
        out.text(report.source());
        out.textOrNull(report.leader());
        out.all(report.replicas(), replica -> {
            out.text(replica.member());
            out.flag(replica.votes());
            out.number(replica.lag());
            out.number(replica.silentMillis());
        });
        out.number(report.limitBytes());
        Listing listing = report.listing();
        out.number(listing.locks());
        out.number(listing.maps());
        out.number(listing.counters());
        out.number(listing.bytes());
        out.all(listing.rows(), row -> {
            out.text(row.name());
            out.text(row.holder());
            out.number(row.count());
            out.number(row.amount());
        });
        out.flag(listing.hasMore());
    }

    static VoterReport readReport(RaftWireReader in) {
        return new VoterReport(
                in.text(),
                in.textOrNull(),
                in.all(() -> new VoterReport.Replica(in.text(), in.flag(), in.number(), in.number())),
                in.number(),
                new Listing(
                        in.number(),
                        in.number(),
                        in.number(),
                        in.number(),
                        in.all(() -> new Listing.Row(in.text(), in.text(), in.number(), in.number())),
                        in.flag()));
    }
}
