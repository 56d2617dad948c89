/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.decode;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.wire.DatagramDissector;
import io.gossip.core.internal.wire.Dissection;
import io.gossip.core.internal.wire.MessageType;
import io.gossip.core.internal.wire.Undecodable;
import io.gossip.core.reconcile.Bucket;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.wire.Malformed;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.eventbus.internal.json.StatusName;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Converts a dissected datagram to JSON. The fields and their order match {@code decoded} in the golden vectors, and
 * 64-bit numbers are written as decimal strings.
 *
 * <p><b>Threads:</b> stateless.
 */
public final class DatagramJsonConverter {
    /** The largest content that is printed in full, as in the golden vectors. */
    private static final int MAX_CONTENT_HEX_BYTES = 1024;

    private static final int MAX_STREAM_BYTES = 16 * 1024 * 1024;
    private static final int MAGIC = 0xb053;
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final HexFormat HEX = HexFormat.of();

    private DatagramJsonConverter() {}

    /** {@return the dissection of arbitrary bytes, with the default content limit of 16 MiB} */
    public static Dissection dissect(byte[] datagram) {
        return new DatagramDissector(MAX_STREAM_BYTES).dissect(datagram);
    }

    /**
     * Converts a dissection to JSON.
     *
     * @param dissection the result of {@link #dissect}
     * @return the description of a well-formed datagram, or {@code {"error":{"code","offset","message"}}}
     */
    public static ObjectNode toJson(Dissection dissection) {
        if (dissection instanceof Dissection.Anatomy anatomy) return anatomy(anatomy);
        if (dissection instanceof Undecodable undecodable) {
            Malformed malformed = undecodable.defect();
            return error(malformed.error().name(), malformed.offset(), malformed.reason());
        }
        throw new AssertionError("unhandled dissection: " + dissection);
    }

    /** {@return {@code {"error":{"code","offset","message"}}}} */
    public static ObjectNode error(String code, int offset, String message) {
        ObjectNode json = JSON.objectNode();
        json.putObject("error").put("code", code).put("offset", offset).put("message", message);
        return json;
    }

    private static ObjectNode anatomy(Dissection.Anatomy anatomy) {
        ObjectNode json = JSON.objectNode();
        json.put("magic", MAGIC);
        json.put("version", anatomy.version().code());
        json.put("typeCode", anatomy.type().code());
        json.put("type", name(anatomy.type()));
        if (anatomy.digest() != null) {
            json.set("digest", digest(anatomy.digest(), anatomy.version()));
        }
        if (anatomy.clusterId() != null) {
            json.put("clusterId", anatomy.clusterId());
        }
        if (anatomy.delta() != null) {
            json.set("delta", delta(anatomy.delta()));
        }
        return json;
    }

    private static ObjectNode digest(Dissection.DigestPart digest, ProtocolVersion version) {
        ObjectNode json = JSON.objectNode();
        if (digest.stream() == null) {
            json.put("encoding", version == ProtocolVersion.V2 ? "compact" : "plain")
                    .put("count", digest.entries().size());
        } else {
            json.put("encoding", "blocks").set("stream", stream(digest.stream()));
        }
        ArrayNode entries = json.putArray("entries");
        for (int i = 0; i < digest.entries().size(); i++) {
            entries.add(entry(digest.entries().entry(i)));
        }
        Buckets buckets = digest.entries().buckets();
        if (buckets != null) {
            ArrayNode inOrder = json.put("asksBack", buckets.asksBack()).putArray("buckets");
            buckets.inOrder().forEach(bucket -> inOrder.add(bucket(bucket)));
        }
        return json.put("distinctNodes", digest.distinctNodes());
    }

    /** Describes a bucket without its members' identities, which only a member with the cluster state can resolve. */
    private static ObjectNode bucket(Bucket bucket) {
        ObjectNode json = JSON.objectNode()
                .put("bits", bucket.range().bits())
                .put("prefix", bucket.range().prefix());
        switch (bucket) {
            case Bucket.Brief brief -> {
                form(json, "brief", brief.heartbeats().length, brief.check())
                        .put("versionCheck", HEX.toHexDigits(brief.versionCheck()));
                ArrayNode lowBits = json.putArray("heartbeatsLow");
                for (int heartbeat : brief.heartbeats()) {
                    lowBits.add(heartbeat);
                }
            }
            case Bucket.News news -> {
                ArrayNode lowBits =
                        form(json, "news", news.members(), news.check()).putArray("heartbeatsLow");
                int next = 0;
                for (int i = 0; i < news.members(); i++) {
                    if ((news.told() >>> i & 1) == 0) {
                        lowBits.addNull();
                    } else {
                        lowBits.add((int) news.heartbeats()[next++]);
                    }
                }
            }
            case Bucket.Numbers full -> {
                ArrayNode rows =
                        form(json, "numbers", full.members(), full.check()).putArray("numbers");
                long[] all = full.numbers();
                for (int i = 0; i < all.length; i += 3) {
                    numbers(rows.addObject(), all[i], all[i + 1], all[i + 2]);
                }
            }
            case Bucket.Names _ -> json.put("form", "names");
        }
        return json;
    }

    private static ObjectNode form(ObjectNode json, String form, int members, int check) {
        return json.put("form", form).put("members", members).put("check", HEX.toHexDigits(check));
    }

    private static ObjectNode entry(NodeDigest entry) {
        return numbers(
                identity(JSON.objectNode(), entry.identity()),
                entry.heartbeat(),
                entry.lastGcVersion(),
                entry.maxVersion());
    }

    private static ObjectNode numbers(ObjectNode json, long heartbeat, long lastGcVersion, long maxVersion) {
        return json.put("heartbeat", Long.toUnsignedString(heartbeat))
                .put("lastGcVersion", Long.toUnsignedString(lastGcVersion))
                .put("maxVersion", Long.toUnsignedString(maxVersion));
    }

    private static ObjectNode identity(ObjectNode json, NodeIdentity identity) {
        GossipAddress address = identity.gossipAddress();
        json.put("nodeId", identity.nodeId());
        json.put("generation", Long.toUnsignedString(identity.generation()));
        json.putObject("address")
                .put("family", address.isIpv6() ? 6 : 4)
                .put("ip", address.host())
                .put("ipHex", HEX.formatHex(address.ip()))
                .put("port", address.port());
        return json;
    }

    private static ObjectNode delta(Dissection.DeltaPart delta) {
        ObjectNode json = JSON.objectNode();
        json.set("stream", stream(delta.stream()));
        ArrayNode ops = json.putArray("ops");
        delta.ops().forEach(op -> ops.add(op(op)));
        ArrayNode nodeDeltas = json.putArray("nodeDeltas");
        delta.nodeDeltas().forEach(nodeDelta -> nodeDeltas.add(summary(nodeDelta)));
        return json;
    }

    private static ObjectNode op(Dissection.Op op) {
        return switch (op) {
            case Dissection.Op.Node node ->
                identity(JSON.objectNode().put("op", "Node"), node.identity())
                        .put("lastGcVersion", Long.toUnsignedString(node.lastGcVersion()))
                        .put("fromVersionExcluded", Long.toUnsignedString(node.fromVersionExcluded()));
            case Dissection.Op.KeyValue keyValue -> {
                KeyMutation mutation = keyValue.mutation();
                yield JSON.objectNode()
                        .put("op", "KeyValue")
                        .put("key", mutation.key())
                        .put("value", mutation.value())
                        .put("version", Long.toUnsignedString(mutation.version()))
                        .put("status", StatusName.of(mutation.status()));
            }
            case Dissection.Op.SetMaxVersion max ->
                JSON.objectNode().put("op", "SetMaxVersion").put("maxVersion", Long.toUnsignedString(max.maxVersion()));
        };
    }

    private static ObjectNode summary(NodeDelta delta) {
        return JSON.objectNode()
                .put("nodeId", delta.identity().nodeId())
                .put("generation", Long.toUnsignedString(delta.identity().generation()))
                .put("keyValues", delta.mutations().size())
                .put("maxVersion", Long.toUnsignedString(delta.maxVersion()));
    }

    private static ObjectNode stream(Dissection.Stream stream) {
        ObjectNode json = JSON.objectNode();
        ArrayNode blocks = json.putArray("blocks");
        for (Dissection.Block block : stream.blocks()) {
            blocks.addObject()
                    .put("offset", block.offset())
                    .put(
                            "type",
                            switch (block.compression()) {
                                case NONE -> "raw";
                                case ZSTD -> "zstd";
                                case DEFLATE -> "deflate";
                            })
                    .put("wireLength", block.wireLength())
                    .put("contentLength", block.content().length)
                    .put("contentSha256", sha256(block.content()));
        }
        json.put("contentLength", stream.content().length);
        json.put("contentSha256", sha256(stream.content()));
        if (stream.content().length <= MAX_CONTENT_HEX_BYTES) {
            json.put("contentHex", HEX.formatHex(stream.content()));
        }
        return json;
    }

    private static String sha256(byte[] bytes) {
        try {
            return HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }

    private static String name(MessageType type) {
        return switch (type) {
            case SYN -> "Syn";
            case SYN_ACK -> "SynAck";
            case ACK -> "Ack";
            case BAD_CLUSTER -> "BadCluster";
        };
    }
}
