/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import io.gossip.consistent.internal.state.EncodedResponse;

/**
 * Encodes and decodes {@link ConsistentDataMessage}s. Each is a type code followed by its fields in order.
 */
public final class ConsistentDataMessageCodec {
    private static final ConsistentDataMessage.Outcome[] OUTCOMES = ConsistentDataMessage.Outcome.values();

    private ConsistentDataMessageCodec() {}

    /** {@return the encoded message} */
    public static byte[] write(ConsistentDataMessage message) {
        RaftWireWriter out = new RaftWireWriter();
        write(out, message);
        return out.bytes();
    }

    private static void write(RaftWireWriter out, ConsistentDataMessage message) {
        switch (message) {
            case ConsistentDataMessage.Raft raft -> {
                out.code(0);
                out.number(raft.admission());
                MicroRaftMessageCodec.write(out, raft.message());
            }
            case ConsistentDataMessage.Call call -> {
                out.code(1);
                out.text(call.group());
                StateMachineCodec.write(out, call.request());
            }
            case ConsistentDataMessage.Reply reply -> {
                out.code(2);
                out.number(reply.number());
                out.code(reply.outcome().code());
                out.textOrNull(reply.leader());
                EncodedResponse response = reply.response();
                out.flag(response != null);
                if (response != null) {
                    StateMachineCodec.write(out, response);
                }
            }
            case ConsistentDataMessage.LockGranted granted -> {
                out.code(3);
                out.number(granted.session());
                out.number(granted.requestId());
                out.number(granted.token());
            }
            case ConsistentDataMessage.Prepare prepare -> {
                out.code(4);
                write(out, prepare.ballot());
            }
            case ConsistentDataMessage.Promise promise -> {
                out.code(5);
                write(out, promise.ballot());
                write(out, promise.accepted());
                InitialRaftGroupConfiguration initialVoters = promise.initialVoters();
                out.flag(initialVoters != null);
                if (initialVoters != null) {
                    write(out, initialVoters);
                }
            }
            case ConsistentDataMessage.Accept accept -> {
                out.code(6);
                write(out, accept.ballot());
                write(out, accept.initialVoters());
            }
            case ConsistentDataMessage.Accepted accepted -> {
                out.code(7);
                write(out, accepted.ballot());
            }
            case ConsistentDataMessage.GroupExists existing -> {
                out.code(8);
                out.text(existing.group());
            }
            case ConsistentDataMessage.StartReplica start -> {
                out.code(9);
                write(out, start.initialVoters());
                out.number(start.admission());
            }
            case ConsistentDataMessage.Forward forward -> {
                out.code(10);
                out.text(forward.target());
                write(out, forward.message());
            }
            case ConsistentDataMessage.Forwarded forwarded -> {
                out.code(11);
                out.text(forwarded.origin());
                write(out, forwarded.message());
            }
            case ConsistentDataMessage.ListRequest request -> {
                out.code(12);
                out.number(request.number());
                out.text(request.group());
                ListingCodec.write(out, request.query());
            }
            case ConsistentDataMessage.ListReply reply -> {
                out.code(13);
                out.number(reply.number());
                VoterReport report = reply.report();
                out.flag(report != null);
                if (report != null) {
                    ListingCodec.write(out, report);
                }
            }
            case ConsistentDataMessage.FlushRequest request -> {
                out.code(14);
                out.text(request.group());
            }
            case ConsistentDataMessage.FlushReply reply -> {
                out.code(15);
                out.text(reply.group());
                out.number(reply.index());
            }
        }
    }

    /**
     * {@return the decoded message}
     *
     * @throws IllegalArgumentException if the bytes are malformed. Its message is a clause for the log, such as "it is
     *     truncated", and contains no keys or values.
     */
    public static ConsistentDataMessage read(byte[] bytes) {
        RaftWireReader in = new RaftWireReader(bytes);
        int code = in.code();
        ConsistentDataMessage message = switch (code) {
            case 0 -> new ConsistentDataMessage.Raft(in.number(), MicroRaftMessageCodec.read(in));
            case 4 -> new ConsistentDataMessage.Prepare(readBallot(in));
            case 5 ->
                new ConsistentDataMessage.Promise(
                        readBallot(in), readBallot(in), in.flag() ? readInitialVoters(in) : null);
            case 6 -> new ConsistentDataMessage.Accept(readBallot(in), readInitialVoters(in));
            case 7 -> new ConsistentDataMessage.Accepted(readBallot(in));
            case 8 -> new ConsistentDataMessage.GroupExists(in.text());
            case 9 -> new ConsistentDataMessage.StartReplica(readInitialVoters(in), in.number());
            case 10 -> new ConsistentDataMessage.Forward(in.text(), readClientMessage(in.code(), in));
            case 11 -> new ConsistentDataMessage.Forwarded(in.text(), readClientMessage(in.code(), in));
            case 12 -> new ConsistentDataMessage.ListRequest(in.number(), in.text(), ListingCodec.readQuery(in));
            case 13 -> new ConsistentDataMessage.ListReply(in.number(), in.flag() ? ListingCodec.readReport(in) : null);
            case 14 -> new ConsistentDataMessage.FlushRequest(in.text());
            case 15 -> new ConsistentDataMessage.FlushReply(in.text(), in.number());
            default -> readClientMessage(code, in);
        };
        if (!in.isAtEnd()) {
            throw new IllegalArgumentException("it has extra bytes at its end");
        }
        return message;
    }

    /** Reads one of the messages between a client and the leader, which are the only ones that can be forwarded. */
    private static ConsistentDataMessage readClientMessage(int code, RaftWireReader in) {
        return switch (code) {
            case 1 -> new ConsistentDataMessage.Call(in.text(), StateMachineCodec.readRequest(in));
            case 2 ->
                new ConsistentDataMessage.Reply(
                        in.number(),
                        in.code(OUTCOMES),
                        in.textOrNull(),
                        in.flag() ? StateMachineCodec.readResponse(in) : null);
            case 3 -> new ConsistentDataMessage.LockGranted(in.number(), in.number(), in.number());
            default -> throw new IllegalArgumentException("it has the unknown type code " + code);
        };
    }

    private static void write(RaftWireWriter out, PaxosBallot ballot) {
        out.number(ballot.round());
        out.text(ballot.member());
    }

    private static PaxosBallot readBallot(RaftWireReader in) {
        return new PaxosBallot(in.number(), in.text());
    }

    private static void write(RaftWireWriter out, InitialRaftGroupConfiguration initialVoters) {
        out.text(initialVoters.group());
        out.all(initialVoters.members(), out::text);
    }

    private static InitialRaftGroupConfiguration readInitialVoters(RaftWireReader in) {
        return new InitialRaftGroupConfiguration(in.text(), in.all(in::text));
    }
}
