/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Hosts whose cables go to one of two switches, which are not connected. Each is a network namespace with an address that is reserved
 * for documentation. Needs root, Linux and iproute2.
 */
final class Switches {
    private static final String RACK = "group-" + ProcessHandle.current().pid();

    private final List<String> namespaces = new ArrayList<>();

    void build(int hosts) throws IOException, InterruptedException {
        add(RACK);
        ip("-n %s link add name left up type bridge".formatted(RACK));
        ip("-n %s link add name right up type bridge".formatted(RACK));
        for (int host = 0; host < hosts; host++) {
            String name = RACK + "-" + host;
            add(name);
            ip("-n %s link add name cable up type veth peer name to-%d netns %s".formatted(name, host, RACK));
            ip("-n %s address add %s/24 dev cable".formatted(name, address(host)));
            plug(host, false);
        }
    }

    private void add(String namespace) throws IOException, InterruptedException {
        ip("netns add " + namespace);
        namespaces.add(namespace);
        ip("-n " + namespace + " link set lo up");
    }

    static String address(int host) {
        return "192.0.2." + (host + 1);
    }

    /** {@return what stands before a command that is to run at a host} */
    static List<String> at(int host) {
        return List.of("ip", "netns", "exec", RACK + "-" + host);
    }

    /** Moves a cable; its host does not see that. */
    void plug(int host, boolean isApart) throws IOException, InterruptedException {
        ip("-n %s link set to-%d up master %s".formatted(RACK, host, isApart ? "right" : "left"));
    }

    void remove() throws IOException, InterruptedException {
        for (String namespace : namespaces) {
            ip("netns delete " + namespace);
        }
    }

    private static void ip(String arguments) throws IOException, InterruptedException {
        Process ip = new ProcessBuilder(("ip " + arguments).split(" ", -1)).start();
        String complaint = new String(ip.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(ip.waitFor())
                .as("ip %s: %s(-Dgossip.cuts=false needs no root)", arguments, complaint)
                .isZero();
    }
}
