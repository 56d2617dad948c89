/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Encodes and decodes the records of Raft logs and backups. Every later release must read these bytes. */
public final class StorageCodec {
    private static final int GROUP = 1;
    private static final int REPLICA = 2;
    private static final int TERM = 3;
    private static final int SNAPSHOT = 4;
    private static final int STATE = 5;
    private static final int ENTRY = 6;
    private static final int COMMITTED = 7;
    private static final int RETIRED = 8;
    private static final int BACKUP = 9;

    private static final String SUPERSEDED = "superseded";
    private static final String VOTERS = "voters";
    private static final String RIVAL = "rival";
    private static final String STALE = "stale";

    private StorageCodec() {}

    /** {@return the next records, up to and including the one that reaches {@code enoughBytes}} */
    public static byte[] encode(Iterator<StoredRecord> records, int enoughBytes) {
        RaftWireWriter out = new RaftWireWriter();
        while (records.hasNext() && out.length() < enoughBytes) {
            write(out, records.next());
        }
        return out.bytes();
    }

    private static void write(RaftWireWriter out, StoredRecord record) {
        switch (record) {
            case StoredRecord.Appended appended -> {
                out.code(ENTRY);
                MicroRaftMessageCodec.writeLogEntry(out, appended.entry());
            }
            case StoredGroup group -> {
                out.code(GROUP);
                writeGroup(out, group);
            }
            case StoredRecord.Replica replica -> {
                out.code(REPLICA);
                out.text(replica.initial().group());
                out.all(replica.initial().members(), out::text);
                MicroRaftMessageCodec.writeVoter(out, replica.self());
            }
            case StoredRecord.Term term -> {
                out.code(TERM);
                out.number(term.term());
                out.flag(term.vote() != null);
                if (term.vote() != null) {
                    MicroRaftMessageCodec.writeVoter(out, term.vote());
                }
            }
            case StoredRecord.Snapshot snapshot -> {
                out.code(SNAPSHOT);
                out.number(snapshot.term());
                out.number(snapshot.index());
                MicroRaftMessageCodec.writeView(out, snapshot.members());
            }
            case StoredRecord.State state -> {
                out.code(STATE);
                MicroRaftMessageCodec.writeRecords(out, state.items());
            }
            case StoredRecord.Committed committed -> {
                out.code(COMMITTED);
                out.number(committed.index());
            }
            case StoredRecord.Retired _ -> out.code(RETIRED);
            case StoredRecord.Origin origin -> {
                out.code(BACKUP);
                out.text(origin.clusterId());
                out.number(origin.millis());
            }
        }
    }

    private static void writeGroup(RaftWireWriter out, StoredGroup group) {
        out.text(group.name());
        List<String> rival = Stream.ofNullable(group.rival()).toList();
        List<Map.Entry<String, List<String>>> facts = new ArrayList<>(List.of(
                Map.entry(SUPERSEDED, group.superseded()), Map.entry(VOTERS, group.voters()), Map.entry(RIVAL, rival)));
        if (group.isStale()) {
            facts.add(Map.entry(STALE, List.of()));
        }
        out.all(facts, fact -> {
            out.text(fact.getKey());
            out.all(fact.getValue(), out::text);
        });
    }

    /**
     * Passes each record of a batch to a reader.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static void decode(byte[] batch, Consumer<StoredRecord> reader) {
        RaftWireReader in = new RaftWireReader(batch);
        while (!in.isAtEnd()) {
            reader.accept(read(in));
        }
    }

    private static StoredRecord read(RaftWireReader in) {
        int code = in.code();
        return switch (code) {
            case GROUP -> readGroup(in);
            case REPLICA ->
                new StoredRecord.Replica(
                        new InitialRaftGroupConfiguration(in.text(), in.all(in::text)),
                        MicroRaftMessageCodec.readVoter(in));
            case TERM ->
                new StoredRecord.Term(in.smallNumber(), in.flag() ? MicroRaftMessageCodec.readVoter(in) : null);
            case SNAPSHOT ->
                new StoredRecord.Snapshot(in.smallNumber(), in.number(), MicroRaftMessageCodec.readView(in));
            case STATE -> new StoredRecord.State(MicroRaftMessageCodec.readRecords(in));
            case ENTRY -> new StoredRecord.Appended(MicroRaftMessageCodec.readLogEntry(in));
            case COMMITTED -> new StoredRecord.Committed(in.number());
            case RETIRED -> new StoredRecord.Retired();
            case BACKUP -> new StoredRecord.Origin(in.text(), in.number());
            default -> throw new IllegalArgumentException("it has the unknown record type " + code);
        };
    }

    private static StoredGroup readGroup(RaftWireReader in) {
        String name = in.text();
        Map<String, List<String>> facts = new HashMap<>();
        in.all(() -> facts.put(in.text(), in.all(in::text)));
        List<String> rival = facts.getOrDefault(RIVAL, List.of());
        return new StoredGroup(
                name,
                facts.getOrDefault(SUPERSEDED, List.of()),
                facts.getOrDefault(VOTERS, List.of()),
                rival.isEmpty() ? null : rival.get(0),
                facts.containsKey(STALE));
    }
}
