/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.transport.HostPort;
import io.gossip.web.GossipServer;
import io.gossip.web.GossipWebOptions;

/**
 * Builds the HTTP URLs of a member that runs in this process.
 *
 * @param server the member with its HTTP API
 */
record LocalMemberHttpUrlBuilder(GossipServer server) {
    /** {@return the URL of a path in this member's HTTP API} */
    String url(String path) {
        GossipWebOptions web = server.options().getWeb();
        return (web.getSecurity().isTls() ? "https://" : "http://")
                + new HostPort(web.getHost(), server.httpPort())
                + path;
    }
}
