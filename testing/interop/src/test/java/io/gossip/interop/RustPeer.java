/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A member that runs the published chitchat crate in a separate process. */
final class RustPeer implements RunningMember {

    private final NodeIdentity identity;
    private final GossipAddress listening;
    private final LineProcess process;

    private RustPeer(NodeIdentity identity, GossipAddress listening, LineProcess process) {
        this.identity = identity;
        this.listening = listening;
        this.process = process;
    }

    static RustPeer start(Path program, PeerOptions options) {
        GossipAddress address = options.chooseAddress();
        LineProcess process = new LineProcess(options.nodeId, command(program, options, address));
        JsonObject hello = new JsonObject(process.nextLine());
        if (!hello.getBoolean("ready", false)) {
            process.close();
            throw new AssertionError(options.nodeId + " did not start: " + hello);
        }
        GossipAddress advertised = options.advertise == null ? address : options.advertise;
        return new RustPeer(new NodeIdentity(options.nodeId, options.generation, advertised), address, process);
    }

    private static List<String> command(Path program, PeerOptions options, GossipAddress address) {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of("--node-id", options.nodeId));
        command.addAll(List.of("--generation", Long.toUnsignedString(options.generation)));
        command.addAll(List.of("--listen", address.toString()));
        command.addAll(List.of("--cluster-id", options.clusterId));
        command.addAll(List.of("--protocol", "v" + options.protocol.code()));
        command.addAll(List.of("--interval-ms", millis(options.interval)));
        command.addAll(List.of("--initial-interval-ms", millis(options.initialInterval)));
        command.addAll(List.of("--deletion-grace-ms", millis(options.tombstoneGrace)));
        command.addAll(List.of("--dead-grace-ms", millis(options.deadNodeGrace)));
        command.addAll(List.of("--time", options.virtualTime ? "virtual" : "real"));
        command.addAll(List.of("--phi", Double.toString(options.phiThreshold)));
        if (options.advertise != null) {
            command.addAll(List.of("--advertise", options.advertise.toString()));
        }
        options.seedNodes.forEach(seedNode -> command.addAll(List.of("--seed", seedNode)));
        options.keyValues.forEach((key, value) -> command.addAll(List.of("--set", key + "=" + value)));
        return command;
    }

    private static String millis(Duration duration) {
        return Long.toString(duration.toMillis());
    }

    /** {@return the listening address, which may differ from the advertised address} */
    GossipAddress listening() {
        return listening;
    }

    @Override
    public NodeIdentity identity() {
        return identity;
    }

    @Override
    public ObservedCluster view() {
        return RustResponses.view(ask("view"));
    }

    @Override
    public StateFingerprint fingerprintOf(NodeIdentity member) {
        return RustResponses.fingerprint(ask("summary"), member);
    }

    /** Returns whether the gossip task is still running. A panic ends the task but not the process. */
    boolean isAlive() {
        return ask("alive").getBoolean("alive");
    }

    /** Initiates a handshake immediately. */
    void gossip(GossipAddress target) {
        ask(new JsonObject().put("cmd", "gossip").put("to", target.toString()));
    }

    /** Subscribes to changes of keys with a prefix. See {@link #events()}. */
    void subscribe(String prefix) {
        ask(new JsonObject().put("cmd", "subscribe").put("prefix", prefix));
    }

    /** Returns the events since the last call, each as the node id, the key without its prefix, and the value. */
    List<List<String>> events() {
        JsonArray events = ask("events").getJsonArray("events");
        return RustResponses.objects(events)
                .map(event -> List.of(
                        RustResponses.identity(event.getJsonObject("node")).nodeId(),
                        event.getString("key"),
                        event.getString("value")))
                .toList();
    }

    @Override
    public void set(String key, String value) {
        change("set", key, value);
    }

    @Override
    public void setWithTtl(String key, String value) {
        change("set_with_ttl", key, value);
    }

    @Override
    public void delete(String key) {
        ask(new JsonObject().put("cmd", "delete").put("key", key));
    }

    @Override
    public void deleteAfterTtl(String key) {
        ask(new JsonObject().put("cmd", "delete_after_ttl").put("key", key));
    }

    @Override
    public void fill(String prefix, int count, int bytes) {
        ask(new JsonObject()
                .put("cmd", "fill")
                .put("prefix", prefix)
                .put("count", count)
                .put("bytes", bytes));
    }

    @Override
    public void pause() {
        process.signal("STOP");
    }

    @Override
    public void resume() {
        process.signal("CONT");
    }

    @Override
    public void kill() {
        process.kill();
    }

    @Override
    public void close() {
        process.close();
    }

    @Override
    public String toString() {
        return identity + " (Rust)";
    }

    private void change(String command, String key, String value) {
        ask(new JsonObject().put("cmd", command).put("key", key).put("value", value));
    }

    private JsonObject ask(String command) {
        return ask(new JsonObject().put("cmd", command));
    }

    /** Sends a command and returns its response. */
    JsonObject ask(JsonObject command) {
        JsonObject answer = new JsonObject(process.ask(command.encode()));
        if (answer.containsKey("error") && !answer.containsKey("alive")) {
            throw new AssertionError(identity + " answers " + command + " with " + answer);
        }
        return answer;
    }
}
