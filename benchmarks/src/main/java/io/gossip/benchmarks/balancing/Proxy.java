/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.balancing;

import io.gossip.testkit.ChildProcess;
import io.gossip.testkit.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** HAProxy or nginx in one process, with a fixed list of providers. */
final class Proxy extends ChildProcess {
    static final String HOST = "127.0.0.1";

    private static final String HAPROXY = """
            global
                nbthread 1
                maxconn 1800
            defaults
                mode http
                balance leastconn
                option redispatch 1
                retries 3
                timeout connect 2s
                timeout client 50s
                timeout server 50s
            listen orders
                bind $ADDRESS
                default-server check
            """;

    /** An expert adds a limit, repeated GETs, ejection after errors, and an end to the requests of a dead server. */
    private static final String TUNING = """
                option abortonclose
                timeout queue 1s
                retry-on conn-failure empty-response
                http-request disable-l7-retry unless METH_GET
                default-server inter 1s downinter 2s maxconn 64 observe layer7 error-limit 5 on-error mark-down on-marked-down shutdown-sessions
            """;

    /** The balancing, the timeouts and the retries are nginx's defaults. */
    private static final String NGINX = """
            daemon off;
            master_process off;
            user root;
            pid nginx.pid;
            error_log stderr crit;
            events { worker_connections 4000; }
            http {
                access_log off;
                client_body_temp_path tmp;
                proxy_temp_path tmp;
                fastcgi_temp_path tmp;
                uwsgi_temp_path tmp;
                scgi_temp_path tmp;
                upstream orders { $SERVERS }
                server {
                    listen $ADDRESS;
                    location / { proxy_pass http://orders; }
                }
            }
            """;

    Proxy(String name, List<String> command, Path log) {
        super(name, command, ProcessBuilder.Redirect.to(log.toFile()), Duration.ofSeconds(Waiting.TIMEOUT_SECONDS));
    }

    static int port(Contestant proxy) {
        return proxy == Contestant.NGINX ? 9_003 : proxy == Contestant.HAPROXY_TUNED ? 9_002 : 9_001;
    }

    /** Writes the configuration of a proxy into a directory, and returns its command. */
    static List<String> configure(Contestant proxy, List<String> hosts, Path directory) {
        Path file = directory.resolve(proxy + ".conf").toAbsolutePath();
        try {
            Files.writeString(file, configuration(proxy, hosts).replace("$ADDRESS", HOST + ":" + port(proxy)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return proxy == Contestant.NGINX
                ? List.of(
                        "nginx",
                        "-e",
                        "stderr",
                        "-p",
                        directory.toAbsolutePath().toString(),
                        "-c",
                        file.toString())
                : List.of("haproxy", "-db", "-f", file.toString());
    }

    private static String configuration(Contestant proxy, List<String> hosts) {
        if (proxy == Contestant.NGINX) {
            return NGINX.replace(
                    "$SERVERS",
                    hosts.stream()
                            .map(host -> "server " + host + ":" + Provider.PORT + ";")
                            .collect(Collectors.joining(" ")));
        }
        return HAPROXY
                + (proxy == Contestant.HAPROXY_TUNED ? TUNING : "")
                + hosts.stream()
                        .map(host -> "    server " + host + " " + host + ":" + Provider.PORT + "\n")
                        .collect(Collectors.joining());
    }
}
