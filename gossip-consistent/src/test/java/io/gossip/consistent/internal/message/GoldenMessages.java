/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import static io.gossip.consistent.internal.microraft.PatchedMicroRaftNode.FACTORY;

import io.gossip.consistent.internal.message.ConsistentDataMessage.Accept;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Accepted;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Call;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Forward;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Forwarded;
import io.gossip.consistent.internal.message.ConsistentDataMessage.GroupExists;
import io.gossip.consistent.internal.message.ConsistentDataMessage.ListReply;
import io.gossip.consistent.internal.message.ConsistentDataMessage.ListRequest;
import io.gossip.consistent.internal.message.ConsistentDataMessage.LockGranted;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Outcome;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Prepare;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Promise;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Raft;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Reply;
import io.gossip.consistent.internal.message.ConsistentDataMessage.StartReplica;
import io.gossip.consistent.internal.state.ClientRequest;
import io.gossip.consistent.internal.state.EncodedResponse;
import io.gossip.consistent.internal.state.Listing;
import io.gossip.consistent.internal.state.ListingQuery;
import io.gossip.consistent.internal.state.RaftLogRequest;
import io.gossip.consistent.internal.state.RaftStateMachine;
import io.gossip.consistent.internal.state.StateMachineOperation;
import io.gossip.consistent.internal.state.StateMachineOperation.Acquire;
import io.gossip.consistent.internal.state.StateMachineOperation.Add;
import io.gossip.consistent.internal.state.StateMachineOperation.Clear;
import io.gossip.consistent.internal.state.StateMachineOperation.Condition;
import io.gossip.consistent.internal.state.StateMachineOperation.DropZeros;
import io.gossip.consistent.internal.state.StateMachineOperation.EndSession;
import io.gossip.consistent.internal.state.StateMachineOperation.Entries;
import io.gossip.consistent.internal.state.StateMachineOperation.Get;
import io.gossip.consistent.internal.state.StateMachineOperation.GetCounter;
import io.gossip.consistent.internal.state.StateMachineOperation.GetPosition;
import io.gossip.consistent.internal.state.StateMachineOperation.KeepAlive;
import io.gossip.consistent.internal.state.StateMachineOperation.LockStatus;
import io.gossip.consistent.internal.state.StateMachineOperation.NextPage;
import io.gossip.consistent.internal.state.StateMachineOperation.OpenSession;
import io.gossip.consistent.internal.state.StateMachineOperation.Paging;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.gossip.consistent.internal.state.StateMachineOperation.Release;
import io.gossip.consistent.internal.state.StateMachineOperation.SetIfEqual;
import io.gossip.consistent.internal.state.StateMachineOperation.Size;
import io.gossip.consistent.internal.state.StateMachineOperation.Tick;
import io.gossip.consistent.internal.state.StateMachineResponse;
import io.gossip.consistent.internal.state.StateMachineResponse.Done;
import io.gossip.consistent.internal.state.StateMachineResponse.FirstPage;
import io.gossip.consistent.internal.state.StateMachineResponse.LaterPage;
import io.gossip.consistent.internal.state.StateMachineResponse.LockToken;
import io.gossip.consistent.internal.state.StateMachineResponse.Renewal;
import io.gossip.consistent.internal.state.StateMachineResponse.StateFull;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.RaftMessage;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The messages whose bytes {@link GoldenBytesTest} pins, by name.
 *
 * <p>The fields of a message have different values, so that swapping two of them changes the bytes. Responses and
 * snapshots come from a real state machine, because their fields are generic, and what a field means for a verb or a
 * kind is part of the format. Each step depends on the earlier ones, so add a new operation after the snapshots.
 */
final class GoldenMessages {
    private static final String GROUP = "group";
    private static final long TIME_MILLIS = 1_700_000_000_000L;
    private static final int TERM = 3;
    private static final VoterId SENDER = new VoterId("ä", 300);
    private static final VoterId LEARNER = new VoterId("c", 7);
    private static final List<RaftEndpoint> VOTERS = List.of(SENDER, new VoterId("b", 0));
    private static final List<RaftEndpoint> MEMBERS = List.of(SENDER, new VoterId("b", 0), LEARNER);

    private final Map<String, ConsistentDataMessage> messages = new LinkedHashMap<>();
    private final RaftStateMachine state = new RaftStateMachine((member, owner, requestId, token) -> {});
    private long index = 1_000;
    private long requestNumber = 10;
    private long session;

    private GoldenMessages() {}

    static Map<String, ConsistentDataMessage> all() {
        GoldenMessages golden = new GoldenMessages();
        golden.addBootstrap();
        golden.addClientMessages();
        golden.addListings();
        golden.addElection();
        golden.addReplication();
        golden.addVoterChanges();
        golden.addWrites();
        golden.addReads();
        golden.addSnapshots();
        golden.call("entries-unpaged", new Entries("map", Paging.NONE));
        golden.call("dropZeros", new DropZeros(1_000));
        golden.reply("dropZeros", new Done());
        golden.call("getPosition", new GetPosition());
        golden.reply("getPosition", new LockToken(1_000));
        return Collections.unmodifiableMap(golden.messages);
    }

    private void addBootstrap() {
        PaxosBallot ballot = new PaxosBallot(5, "a");
        InitialRaftGroupConfiguration voters = new InitialRaftGroupConfiguration(GROUP, List.of("a", "b"));
        add("bootstrap/prepare", new Prepare(ballot));
        add("bootstrap/promise", new Promise(ballot, PaxosBallot.NONE, null));
        add("bootstrap/promise-with-value", new Promise(ballot, new PaxosBallot(4, "b"), voters));
        add("bootstrap/accept", new Accept(ballot, voters));
        add("bootstrap/accepted", new Accepted(ballot));
        add("bootstrap/group-exists", new GroupExists(GROUP));
        add("bootstrap/start-replica", new StartReplica(voters, 300));
    }

    private void addListings() {
        for (ListingQuery.Kind kind : ListingQuery.Kind.values()) {
            add("list/request-" + kind, new ListRequest(6, GROUP, new ListingQuery(kind, "p", "pa", 300)));
        }
        add("list/first-page", new ListRequest(6, GROUP, ListingQuery.SUMMARY));
        add("flush/request", new ConsistentDataMessage.FlushRequest(GROUP));
        add("flush/reply", new ConsistentDataMessage.FlushReply(GROUP, 300));
        add("list/not-a-voter", new ListReply(6, null));
        List<VoterReport.Replica> replicas = List.of(new VoterReport.Replica("b", true, VoterReport.UNKNOWN, 20));
        Listing listing = new Listing(1, 2, 3, 4, List.of(new Listing.Row("lock", "c", 5, 300)), true);
        add("list/reply", new ListReply(6, new VoterReport("a", "b", replicas, 64 << 20, listing)));
    }

    private void addClientMessages() {
        add("client/retry", new Reply(6, Outcome.RETRY, "b", null));
        add("client/session-ended", new Reply(6, Outcome.SESSION_ENDED, null, null));
        add("client/declined", new Reply(6, Outcome.DECLINED, "b", null));
        add("client/state-full", new Reply(6, Outcome.STATE_FULL, "b", new StateFull(64 << 20, null).encode()));
        add(
                "client/state-full-with-contents",
                new Reply(6, Outcome.STATE_FULL, "b", new StateFull(64 << 20, "maps").encode()));
        add("client/lock-held", new Reply(6, Outcome.LOCK_HELD, "b", null));
        Map<String, ConsistentDataMessage> relayed = new LinkedHashMap<>();
        relayed.put("call", new Call(GROUP, new ClientRequest(5, 6, 4, new Add("counter", 7))));
        relayed.put("reply", new Reply(6, Outcome.SUCCESS, "b", new EncodedResponse(true, -1, "", Map.of("k", "v"))));
        relayed.put("lock-granted", new LockGranted(5, 6, Long.MAX_VALUE));
        relayed.forEach((name, message) -> {
            add("client/" + name, message);
            add("client/forward-" + name, new Forward("b", message));
            add("client/forwarded-" + name, new Forwarded("a", message));
        });
    }

    private void addElection() {
        add(
                "raft/pre-vote-request",
                FACTORY.createPreVoteRequestBuilder()
                        .setGroupId(GROUP)
                        .setSender(SENDER)
                        .setTerm(TERM)
                        .setLastLogTerm(2)
                        .setLastLogIndex(1_000)
                        .build());
        add(
                "raft/trigger-leader-election",
                FACTORY.createTriggerLeaderElectionRequestBuilder()
                        .setGroupId(GROUP)
                        .setSender(SENDER)
                        .setTerm(TERM)
                        .setLastLogTerm(2)
                        .setLastLogIndex(1_000)
                        .build());
        for (boolean flag : List.of(true, false)) {
            add(
                    "raft/pre-vote-response-" + flag,
                    FACTORY.createPreVoteResponseBuilder()
                            .setGroupId(GROUP)
                            .setSender(SENDER)
                            .setTerm(TERM)
                            .setGranted(flag)
                            .build());
            add(
                    "raft/vote-request-" + flag,
                    FACTORY.createVoteRequestBuilder()
                            .setGroupId(GROUP)
                            .setSender(SENDER)
                            .setTerm(TERM)
                            .setLastLogTerm(2)
                            .setLastLogIndex(1_000)
                            .setSticky(flag)
                            .build());
            add(
                    "raft/vote-response-" + flag,
                    FACTORY.createVoteResponseBuilder()
                            .setGroupId(GROUP)
                            .setSender(SENDER)
                            .setTerm(TERM)
                            .setGranted(flag)
                            .build());
        }
    }

    private void addReplication() {
        add("raft/heartbeat", append());
        add(
                "raft/append-two-entries",
                append(
                        entry(RaftLogRequest.byLeader(TIME_MILLIS, new Tick())),
                        entry(RaftLogRequest.byLeader(TIME_MILLIS + 1, new EndSession(5)))));
        add(
                "raft/append-success",
                FACTORY.createAppendEntriesSuccessResponseBuilder()
                        .setGroupId(GROUP)
                        .setSender(SENDER)
                        .setTerm(TERM)
                        .setLastLogIndex(1_000)
                        .setQuerySequenceNumber(8)
                        .setFlowControlSequenceNumber(9)
                        .build());
        add(
                "raft/append-failure",
                FACTORY.createAppendEntriesFailureResponseBuilder()
                        .setGroupId(GROUP)
                        .setSender(SENDER)
                        .setTerm(TERM)
                        .setExpectedNextIndex(1_000)
                        .setQuerySequenceNumber(8)
                        .setFlowControlSequenceNumber(9)
                        .build());
        add(
                "raft/install-snapshot-response",
                FACTORY.createInstallSnapshotResponseBuilder()
                        .setGroupId(GROUP)
                        .setSender(SENDER)
                        .setTerm(TERM)
                        .setSnapshotIndex(1_000)
                        .setRequestedSnapshotChunkIndex(4)
                        .setQuerySequenceNumber(8)
                        .setFlowControlSequenceNumber(9)
                        .build());
    }

    private void addVoterChanges() {
        for (MembershipChangeMode mode : List.of(
                MembershipChangeMode.ADD_LEARNER,
                MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER,
                MembershipChangeMode.REMOVE_MEMBER)) {
            add(
                    "log/" + mode,
                    append(entry(FACTORY.createUpdateRaftGroupMembersOpBuilder()
                            .setMembers(MEMBERS)
                            .setVotingMembers(VOTERS)
                            .setEndpoint(LEARNER)
                            .setMode(mode)
                            .build())));
        }
    }

    private void addWrites() {
        long ended =
                perform("openSession-without-lease", new OpenSession("b", 0)).session();
        session = perform("openSession", new OpenSession("a", 5_000)).session();
        perform("endSession", new EndSession(ended));
        perform("tick", new Tick());
        perform("put", new Put(Condition.ALWAYS, "map", "k", null, "one", 0));
        perform("put-expiring", new Put(Condition.ALWAYS, "map", "€😀", null, "", 60_000));
        perform("put-removal", new Put(Condition.ALWAYS, "map", "absent", null, null, 0));
        perform("put-if-absent", new Put(Condition.IF_ABSENT, "map", "k", null, "lost", 0));
        perform("put-if-present", new Put(Condition.IF_PRESENT, "map", "k", null, "two", 0));
        perform("put-if-equal", new Put(Condition.IF_EQUAL, "map", "k", "two", "three", 0));
        perform("clear", new Clear("other"));
        perform("add", new Add("counter", -2));
        perform("setIfEqual", new SetIfEqual("counter", -2, Long.MIN_VALUE));
        perform("setIfEqual-unequal", new SetIfEqual("counter", 1, 2));
        perform("tryAcquire", new Acquire("lock", 41, true));
        perform("acquire", new Acquire("lock", 42, false));
        perform("acquire-behind", new Acquire("lock", 43, false));
        perform("release", new Release("lock", 41));
    }

    private void addReads() {
        perform("get", new Get("map", "k"));
        perform("get-absent", new Get("map", "absent"));
        perform("size", new Size("map"));
        perform("getCounter", new GetCounter("counter"));
        perform("lockStatus", new LockStatus("lock", 42));
        perform("lockStatus-waiting", new LockStatus("lock", 43));
        perform("lockStatus-unknown", new LockStatus("lock", 44));
        perform("keepAlive", new KeepAlive("a", 300, false, -1, 0));
        perform("keepAlive-with-hints", new KeepAlive("a", 300, true, 0, 77));
        perform("firstPage", new Entries("map", Paging.ENTRIES));
        // The leader answers these two itself.
        call("firstPage-of-keys", new Entries("map", Paging.KEYS));
        call("nextPage", new NextPage(17, 500));
        reply("firstPage", new FirstPage(Map.of("k", "v"), 17));
        reply("nextPage", new LaterPage(true, Map.of("k", "v"), 17));
        reply("nextPage-dropped", LaterPage.DROPPED);
        reply("keepAlive", new Renewal(false, true, Map.of(42L, 77L)));
    }

    private void addSnapshots() {
        add("snapshot/offer", installSnapshot(null));
        add("snapshot/state", installSnapshot(chunk(state.snapshot().get(0))));
        add(
                "log/exported-state",
                append(entry(state.exportedState(TIME_MILLIS + 9_000).get(0))));
        add("log/raised-tokens", append(entry(RaftStateMachine.raiseTokens(TIME_MILLIS, 77))));
    }

    /** Adds the call of an operation, its log entry if it is a write, and the response of the state machine. */
    private <R extends StateMachineResponse> R perform(String name, StateMachineOperation<R> operation) {
        ClientRequest request = call(name, operation);
        EncodedResponse response;
        if (operation.verb().isRead()) {
            response = state.read(request).encode();
        } else {
            RaftLogRequest logged = new RaftLogRequest(TIME_MILLIS + index, request);
            add("log/" + name, append(entry(logged)));
            response = Objects.requireNonNull(state.apply(index, logged));
        }
        add("reply/" + name, new Reply(request.number(), Outcome.SUCCESS, null, response));
        return operation.decode(response);
    }

    private void reply(String name, StateMachineResponse response) {
        add("leader/" + name, new Reply(6, Outcome.SUCCESS, null, response.encode()));
    }

    private ClientRequest call(String name, StateMachineOperation<?> operation) {
        // Requests from 19 on stay unsettled, so that the snapshot has responses with and without a text.
        requestNumber++;
        ClientRequest request = new ClientRequest(session, requestNumber, Math.min(requestNumber - 1, 19), operation);
        add("call/" + name, new Call(GROUP, request));
        return request;
    }

    private LogEntry entry(Object operation) {
        return FACTORY.createLogEntryBuilder()
                .setTerm(1)
                .setIndex(++index)
                .setOperation(operation)
                .build();
    }

    private static RaftMessage append(LogEntry... entries) {
        return FACTORY.createAppendEntriesRequestBuilder()
                .setGroupId(GROUP)
                .setSender(SENDER)
                .setTerm(TERM)
                .setPreviousLogTerm(2)
                .setPreviousLogIndex(1_000)
                .setCommitIndex(999)
                .setLogEntries(List.of(entries))
                .setQuerySequenceNumber(8)
                .setFlowControlSequenceNumber(9)
                .build();
    }

    private static RaftMessage installSnapshot(@Nullable SnapshotChunk chunk) {
        return FACTORY.createInstallSnapshotRequestBuilder()
                .setGroupId(GROUP)
                .setSender(SENDER)
                .setTerm(TERM)
                .setSenderLeader(chunk == null)
                .setSnapshotTerm(2)
                .setSnapshotIndex(2_000)
                .setTotalSnapshotChunkCount(5)
                .setSnapshotChunk(chunk)
                .setSnapshottedMembers(List.of(SENDER))
                .setGroupMembersView(view())
                .setQuerySequenceNumber(8)
                .setFlowControlSequenceNumber(9)
                .build();
    }

    private static SnapshotChunk chunk(List<StateMachineSnapshotEntry> records) {
        return FACTORY.createSnapshotChunkBuilder()
                .setTerm(2)
                .setIndex(2_000)
                .setSnapshotChunkIndex(4)
                .setSnapshotChunkCount(5)
                .setGroupMembersView(view())
                .setOperation(records)
                .build();
    }

    private static RaftGroupMembersView view() {
        return FACTORY.createRaftGroupMembersViewBuilder()
                .setLogIndex(900)
                .setMembers(MEMBERS)
                .setVotingMembers(VOTERS)
                .build();
    }

    private void add(String name, RaftMessage message) {
        add(name, new Raft(77, message));
    }

    private void add(String name, ConsistentDataMessage message) {
        if (messages.put(name, message) != null) {
            throw new IllegalArgumentException("two messages are named " + name);
        }
    }
}
