/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static io.gossip.browser.DashboardCluster.await;
import static io.gossip.browser.ScriptedNode.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.common.internal.keys.RaftGroupMembershipAnnouncement;
import io.gossip.common.internal.keys.Setup;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.common.status.ConsistentDirectory;
import io.gossip.core.engine.MemberVitals;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.NodeStatus;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.Readiness;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.group.SingletonStatus;
import io.gossip.transport.store.StoreHealth;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.gossip.web.WebSecurityOptions;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Compares the dashboard with the doctor for every problem and finding in the manual. {@link ApplicationsIT} causes real faults. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FindingsIT {
    private static final Path MANUAL = Path.of("../../docs/reference/problems.md");
    private static final long LIMIT_BYTES = 1_000_000;
    private static final long ALMOST_FULL_BYTES = 900_000;

    private final Browser browser = Browser.open();

    @AfterAll
    void quit() {
        browser.close();
    }

    /** The explorer's {@code HealthTest} causes each problem, and checks that the manual lists exactly these kinds. */
    @Test
    void showsEveryProblemExactlyAsTheDoctorDoes() {
        try (DashboardCluster cluster = DashboardCluster.of("shop-1")) {
            DashboardCluster.Member member = cluster.member(0);
            // The first round omits the kinds that hide the facts, or turn other problems into consequences.
            for (EnumSet<Kind> kinds : List.of(
                    EnumSet.complementOf(EnumSet.of(Kind.OFFLINE, Kind.LOOP_BLOCKED, Kind.LOOP_STOPPED)),
                    EnumSet.allOf(Kind.class))) {
                member.report(kinds.stream()
                        .map(kind -> new Problem(kind, "It has <" + kind + ">. Run 'gossip group status'"))
                        .toArray(Problem[]::new));
                browser.openPage(member.httpPort());
                browser.awaitText("#verdict", "down");

                assertThat(Doctor.onPage(browser))
                        .isEqualTo(Doctor.run(browser))
                        .contains(kinds.stream()
                                .map(kind -> ": it has <" + kind + ">\n")
                                .toList())
                        .contains("advice: run 'gossip group status --url http://127.0.0.1:" + member.httpPort() + "'");
                browser.reset();
            }
        }
    }

    @Test
    void showsEveryOtherDocumentedFindingExactlyAsTheDoctorDoes() throws IOException, ReflectiveOperationException {
        Set<String> compared = new TreeSet<>();
        try (DashboardCluster cluster = DashboardCluster.of("shop-1")) {
            // The doctor probes the addresses in the member list, so all of them are those of this real member.
            DashboardCluster.Member real = cluster.member(0);
            NodeStatus healthy = await(real.service().status());

            compared.addAll(compare(troubledMembers(healthy, real.httpPort(), Setup.NONE), faultsOfTheNode(healthy)));
            compared.addAll(compare(troubledMembers(healthy, real.httpPort(), Setup.NAME), faultsOfTheData(healthy)));
            compared.addAll(compareWithOverriddenSecurity(cluster));
            compared.addAll(compareWithOffers(cluster));
        }

        assertThat(compared).containsExactlyInAnyOrderElementsOf(documentedKinds());
    }

    @Test
    void aPausedProviderGetsOtherAdviceThanADeadOne() {
        NodeIdentity self = new NodeIdentity("gateway", 1, GossipAddress.parse("127.0.0.1:1"));
        NodeIdentity paused = new NodeIdentity("worker", 1, GossipAddress.parse("127.0.0.1:2"));
        String service = JsonObject.of("type", "jobs", "sharded", false, "shard", 0, "host", "worker:80")
                .encode();
        List<MemberSnapshot> members = List.of(
                member(self, MemberState.LIVE, Map.of()), member(paused, MemberState.LIVE, Map.of("service", service)));
        ClusterSnapshot cluster = new ClusterSnapshot("shop", self, members, List.of());
        JsonObject picture = ClusterPicture.of(0, cluster).toJson();
        picture.getJsonArray("members").getJsonObject(1).put("overdue", true);

        try (ScriptedNode node =
                new ScriptedNode(cluster, List.of(), Map.of("snapshot", ClusterPicture.fromJson(picture)))) {
            browser.openPage(node.httpPort());

            browser.awaitText("#problems", "jobs");
            assertThat(browser.text("#problems"))
                    .contains("only paused members provide jobs: worker", "garbage collection")
                    .doesNotContain("start a provider");
            browser.reset();
        }
    }

    /** {@return the kinds of the findings, which the page and the doctor show in the same words} */
    private List<String> compare(ClusterSnapshot members, Map<String, Object> results) {
        try (ScriptedNode node = new ScriptedNode(members, List.of(), results)) {
            browser.openPage(node.httpPort());
            browser.awaitText("#verdict", "problem");
            String shown = Doctor.onPage(browser);

            assertThat(Doctor.run(browser)).isEqualTo("shop-1 is a data member (live: 3 data, 0 lite)\n" + shown);
            return finishAndListKinds();
        }
    }

    /** A second web verticle of the member drops a protection that the settings of the process ask for. */
    private List<String> compareWithOverriddenSecurity(DashboardCluster cluster) {
        GossipWebOptions options;
        System.setProperty("gossip.allowed-host", "shop.example");
        try {
            options = GossipWebOptions.ofProcess();
        } finally {
            System.clearProperty("gossip.allowed-host");
        }
        DashboardCluster.Member member = cluster.member(0);
        options.setPort(0).setAddressPrefix(member.prefix()).setSecurity(new WebSecurityOptions());
        await(cluster.vertx().deployVerticle(new GossipWebVerticle(options)));

        browser.openPage(member.httpPort());
        browser.await("the page has the note", () -> Doctor.onPage(browser).contains("overrides the settings"));
        assertThat(Doctor.run(browser)).contains(Doctor.onPage(browser));
        return finishAndListKinds();
    }

    /** One offer has the name of the registered service, and the check of another has not passed. */
    private List<String> compareWithOffers(DashboardCluster cluster) {
        DashboardCluster.Member member = cluster.member(0);
        await(member.service().setService("api_gateway", 0, "gateway.test:80"));
        cluster.offer(0, "api_gateway", member.httpPort(), new OfferOptions());
        cluster.offer(0, "orders", member.httpPort(), new OfferOptions().setCheck(() -> Future.failedFuture("down")));

        browser.openPage(member.httpPort());
        browser.awaitText("#problems", "offered as api_gateway");
        browser.awaitText("#problems", "orders has no provider");
        Doctor.awaitAgreement(browser);
        return finishAndListKinds();
    }

    private List<String> finishAndListKinds() {
        String json = Doctor.run(browser, "--json");
        browser.reset();
        return new JsonObject(json)
                .getJsonArray("findings").stream()
                        .map(finding -> ((JsonObject) finding).getString("kind"))
                        .toList();
    }

    private static List<String> documentedKinds() throws IOException {
        Pattern name = Pattern.compile("`([^`]+)`");
        return Files.readAllLines(MANUAL).stream()
                .dropWhile(line -> !line.equals("## Findings"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("|"))
                .flatMap(row -> name.matcher(row.split("\\|", -1)[1]).results())
                .map(match -> match.group(1))
                .toList();
    }

    /** Two live members share a node id, all share an address, only one has a directory, and ten providers of a service are dead. */
    private static ClusterSnapshot troubledMembers(NodeStatus real, int httpPort, String seeds) {
        NodeIdentity self = real.self();
        List<MemberSnapshot> members = new ArrayList<>();
        Map<String, String> own = new HashMap<>(dataKeys("1", seeds, httpPort));
        own.put(ReservedKeys.HTTP, "127.0.0.1:" + httpPort);
        own.put(ReservedKeys.CAN, own.get(ReservedKeys.CAN) + "," + RaftGroupMembershipAnnouncement.DISK_CAPABILITY);
        members.add(member(self, MemberState.LIVE, own));
        for (int generation = 1; generation <= 2; generation++) {
            members.add(member(
                    new NodeIdentity("twin", generation, self.gossipAddress()),
                    MemberState.LIVE,
                    dataKeys("3", seeds, httpPort)));
        }
        String service = JsonObject.of("type", "jobs", "sharded", false, "shard", 0, "host", "worker:80")
                .encode();
        for (int i = 0; i < 10; i++) {
            members.add(member(
                    new NodeIdentity("worker-" + i, 1, self.gossipAddress()),
                    MemberState.DEAD,
                    Map.of("service", service)));
        }
        return new ClusterSnapshot(real.clusterId(), self, members, List.of());
    }

    private static Map<String, String> dataKeys(String expectedMembers, String seeds, int openPort) {
        return Map.of(
                ReservedKeys.CAN,
                EventBusReservedKeys.LITE_CAPABILITY,
                ReservedKeys.GROUP,
                new RaftGroupMembershipAnnouncement(openPort, "g").write(),
                Setup.KEY,
                new Setup(expectedMembers, seeds, "off").write());
    }

    /** The group works, but there is no directory to report its size. */
    private static Map<String, Object> faultsOfTheNode(NodeStatus healthy) throws ReflectiveOperationException {
        MemberVitals unverified = new MemberVitals(
                new NodeIdentity("twin", 2, healthy.self().gossipAddress()),
                MemberState.LIVE,
                OptionalDouble.empty(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                1,
                Optional.of("its signer is not trusted"));
        Record status = with(
                healthy,
                Map.of(
                        "protocolVersion",
                        ProtocolVersion.V0,
                        "store",
                        new StoreHealth(StoreHealth.State.FAILING, 1, Optional.of("No space left on device"), 0, 0),
                        "readiness",
                        new Readiness(false, "no peer has responded yet"),
                        "vitals",
                        List.of(unverified),
                        "stats",
                        with(healthy.stats(), Map.of("digestBytes", 60_000, "stateBytes", ALMOST_FULL_BYTES))));
        return Map.of("status", status, "maxStateBytes", LIMIT_BYTES, "group", group());
    }

    private static Map<String, Object> faultsOfTheData(NodeStatus healthy) throws ReflectiveOperationException {
        ConsistentDirectory.Summary summary =
                new ConsistentDirectory.Summary("shop-1", "shop-1", List.of(), 0, 1, 0, ALMOST_FULL_BYTES, LIMIT_BYTES);
        Object directory = Proxy.newProxyInstance(
                FindingsIT.class.getClassLoader(),
                new Class<?>[] {ConsistentDirectory.class},
                (proxy, method, arguments) -> Future.succeededFuture(
                        method.getName().equals("summary")
                                ? summary
                                : new ConsistentDirectory.Page<>("shop-1", List.of(), null)));
        return Map.of(
                "status", with(healthy, Map.of("stats", with(healthy.stats(), Map.of("incompleteMembers", 1)))),
                "group", group("One zone has a quorum. Start members in other zones"),
                "consistentDirectory", Optional.of(directory),
                "singletons", List.of(new SingletonStatus("reports", null, 0, List.of("shop-1"), List.of())),
                "clusterManagerStatus",
                        Optional.of(new ClusterManagerStatus(
                                List.of(), List.of(), ALMOST_FULL_BYTES, LIMIT_BYTES, List.of(), 0, Map.of())));
    }

    private static Optional<GroupStatus> group(String... warnings) {
        return Optional.of(new GroupStatus("g", "shop-1", List.of("shop-1"), true, false, 0, null, List.of(warnings)));
    }

    /** {@return a copy of a record, in which the named components have other values} */
    private static Record with(Record original, Map<String, Object> changes) throws ReflectiveOperationException {
        RecordComponent[] components = original.getClass().getRecordComponents();
        List<Object> values = new ArrayList<>();
        for (RecordComponent component : components) {
            values.add(changes.getOrDefault(
                    component.getName(), component.getAccessor().invoke(original)));
        }
        return original.getClass()
                .getConstructor(
                        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
                .newInstance(values.toArray());
    }
}
