/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.SeedSource;
import io.gossip.transport.ShutdownHook;
import io.vertx.core.Vertx;
import io.vertx.core.dns.DnsClient;
import io.vertx.core.dns.DnsClientOptions;

/** A cluster member that finds its seeds in DNS SRV records, as Consul, Nomad and Kubernetes publish them. */
public final class DiscoverBySrv {
    private DiscoverBySrv() {}

    /**
     * Returns a seed source that reads SRV records.
     *
     * @param name the name of the records, such as {@code _gossip._udp.shop.example}
     * @param server the DNS server to ask; options without a host select the one of the system
     */
    public static SeedSource srv(String name, DnsClientOptions server) {
        return vertx -> {
            DnsClient dns = vertx.createDnsClient(server);
            return dns.resolveSRV(name)
                    .map(records -> records.stream()
                            .map(record -> record.target() + ":" + record.port())
                            .toList())
                    .eventually(dns::close);
        };
    }

    /**
     * Runs a member until the process is stopped.
     *
     * @param args the name of the SRV records. Set {@code GOSSIP_CLUSTER_ID} to the id of that cluster
     */
    public static void main(String[] args) {
        if (args.length != 1) {
            System.err.println("usage: DiscoverBySrv NAME, such as _gossip._udp.shop.example");
            System.exit(2);
        }
        GossipNodeOptions options = GossipNodeOptions.ofProcess().setSeedSource(srv(args[0], new DnsClientOptions()));
        Vertx.builder()
                .withClusterManager(new GossipClusterManager(options))
                .buildClustered()
                .onSuccess(ShutdownHook::install)
                .onFailure(failure -> {
                    System.err.println(failure.getMessage());
                    System.exit(1);
                });
    }
}
