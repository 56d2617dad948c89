/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.config.internal.value.OptionValues;
import io.gossip.eventbus.GossipOptions;
import io.gossip.transport.HostPort;
import io.gossip.transport.option.Form;
import io.gossip.transport.option.Option;
import io.gossip.transport.option.OptionTable;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How a {@link GossipServer} is set up: the member and its web interface. As JSON {@code {"gossip":{…},"web":{…}}}, both
 * optional, as {@link GossipOptions} and {@link GossipWebOptions} read them.
 *
 * <p>Address prefix and gossip interval are those of {@code gossip}; what {@code web} says about them does not count. If it
 * is told neither host nor port, it listens at those of the gossip, over TCP.
 *
 * <p><b>Threads:</b> confined.
 */
public class GossipServerOptions {
    private static final OptionTable OPTIONS = new OptionTable();
    private static final Option<GossipOptions> GOSSIP =
            OPTIONS.fixed("gossip", Form.object(GossipOptions::new, GossipOptions::toJson), null, "the member");
    private static final Option<GossipWebOptions> WEB = OPTIONS.fixed(
            "web", Form.object(GossipWebOptions::new, GossipWebOptions::toJson), null, "its web interface");

    private GossipOptions gossip = new GossipOptions();
    private GossipWebOptions web = new GossipWebOptions();

    /** The defaults. */
    public GossipServerOptions() {}

    /**
     * Options from their parts.
     *
     * @param gossip the member; not copied
     * @param web its web interface; not copied
     */
    public GossipServerOptions(GossipOptions gossip, GossipWebOptions web) {
        this.gossip = gossip;
        this.web = web;
    }

    /** A copy. */
    public GossipServerOptions(GossipServerOptions other) {
        gossip = new GossipOptions(other.gossip);
        web = new GossipWebOptions(other.web);
    }

    /**
     * Reads what {@link #toJson()} wrote; what is missing or null keeps its default.
     *
     * @throws IllegalArgumentException naming the field, for an unknown one or a bad value
     */
    public GossipServerOptions(JsonObject json) {
        OptionValues values = new OptionValues(OPTIONS);
        values.read(json);
        gossip = Objects.requireNonNullElse(values.find(GOSSIP), gossip);
        web = Objects.requireNonNullElse(values.find(WEB), web);
    }

    /** {@return the options as JSON, with the address that HTTP is served at} */
    public JsonObject toJson() {
        return new JsonObject()
                .put("gossip", gossip.toJson())
                .put("web", webBesideGossip().toJson());
    }

    /** {@return the member; the object itself, to be changed in place} */
    public GossipOptions getGossip() {
        return gossip;
    }

    /** Sets the member (its options; not copied). */
    public GossipServerOptions setGossip(GossipOptions value) {
        gossip = value;
        return this;
    }

    /** {@return the web interface; the object itself, to be changed in place} */
    public GossipWebOptions getWeb() {
        return web;
    }

    /** Sets the web interface (its options; not copied). */
    public GossipServerOptions setWeb(GossipWebOptions value) {
        web = value;
        return this;
    }

    /**
     * {@return whether all options are the same}
     *
     * @param other what to compare with
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GossipServerOptions that
                && gossip.equals(that.gossip)
                && webBesideGossip().equals(that.webBesideGossip());
    }

    @Override
    public int hashCode() {
        return toJson().hashCode();
    }

    /** {@return the options as JSON, with the roles of the tokens only} */
    @Override
    public String toString() {
        return toJson().put("web", webBesideGossip().withoutSecrets()).encode();
    }

    /** A copy of the options of the web interface, with the address that it listens at. */
    GossipWebOptions webBesideGossip() {
        return web.beside(HostPort.parse("listenAddress", gossip.getNode().getListenAddress()));
    }
}
