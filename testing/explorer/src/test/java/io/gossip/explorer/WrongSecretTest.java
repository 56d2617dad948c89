/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.StartHold;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows the hold for a wrong secret with whole members, in virtual time. Each letter stands for a secret, and the first one encrypts. */
@Tag("slow")
class WrongSecretTest {
    private static final String SESSIONS = "vertx-web.sessions";

    @TempDir
    Path directory;

    /** Beside two workers, no gossip round of an old member contacts the new one. */
    @Test
    @Tag("long")
    void anUpdateWithAWrongSecretStallsForTenMinutesAndIsUndoneWithoutLoss() {
        run(cluster -> {
            List<Member> old = cluster.form("a");
            List<Member> workers = List.of(cluster.startLite("a"), cluster.startLite("a"));
            cluster.awaitReady(workers);
            cluster.stop(old.get(2));
            Member wrong = cluster.start("b");
            Member worker = cluster.startLite("b");

            cluster.assertHeldAfter(600, List.of(wrong));
            assertThat(isReady(worker)).isFalse();
            assertThat(kinds(worker)).contains(Kind.START_HELD, Kind.NO_DATA_MEMBERS);
            assertThat(old.subList(0, 2)).allMatch(WrongSecretTest::isReady);
            assertThat(workers).allMatch(WrongSecretTest::isReady);

            cluster.stop(worker);
            cluster.stop(wrong);
            cluster.assertReadyWithData(cluster.start("a"));
        });
    }

    @Test
    void aMajorityOfNewMembersWithTheRightSecretAndAWrongClusterIdIsHeld() {
        run(cluster -> {
            cluster.form("a");
            cluster.shared.setClusterId("other");
            List<Member> added = cluster.startAll("a", "a", "a", "a");

            cluster.assertHeldAfter(40, added);
            assertThat(reason(added.get(0))).contains("another secret or cluster id");
        });
    }

    @Test
    @Tag("long")
    void aMajorityOfNewMembersIsHeldUntilItsFileIsCorrected() {
        run(cluster -> {
            cluster.form("a");
            List<Member> added = cluster.startAll("b", "b", "b", "b");
            cluster.assertHeldAfter(70, added);

            write("b", "ab");

            cluster.assertReadyWithData(added.get(0));
            cluster.awaitReady(added);
        });
    }

    /** A single silent seed node holds a member for only 30 s, which is less than the interval of the lookups. */
    @ParameterizedTest
    @CsvSource({"a, b", "a, ''", "'', a", "a, ba", "ba, a"})
    void eachKindOfMismatchHoldsUntilTheOtherMemberHasEnded(String serving, String starting) {
        run(cluster -> {
            cluster.shared.setExpectedMembers(null); // the worker would be a sign of a data member
            Member old = cluster.start(serving);
            cluster.awaitReady(List.of(old, cluster.startLite(serving)));
            cluster.simulation.sleep(ofSeconds(10));
            List<Member> added = cluster.startAll(starting);
            cluster.assertHeldAfter(40, added);

            old.kill();

            cluster.awaitReady(added);
        });
    }

    /** The open members do not list the new ones, so they send them nothing unasked. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void membersWithAFirstSecretAreHeldByTheirOnlySeedNodeUnlessTheySendPlain(int count) {
        run(cluster -> {
            cluster.awaitReady(cluster.startAll(""));
            cluster.awaitReady(List.of(cluster.startUnlisted("")));
            List<Member> added = Stream.generate(() -> cluster.startUnlisted("a"))
                    .limit(count)
                    .toList();

            cluster.assertHeldAfter(100, added);
            assertThat(reason(added.get(0))).contains("plain=send");

            added.forEach(cluster::stop);
            cluster.shared.setPlain(PlainDatagrams.SEND);
            cluster.awaitReady(List.of(cluster.startUnlisted("a")));
        });
    }

    /** The old members do not list the new one, and its only silent seed would hold it for just 30 s. */
    @ParameterizedTest
    @CsvSource({"b, shop", "ba, shop", "a, other"})
    void theOnlySeedNodeHoldsAMemberWithAWrongSecretOrClusterId(String secrets, String clusterId) {
        run(cluster -> {
            cluster.shared.setClusterId("shop");
            cluster.awaitReady(List.of(cluster.start("a"), cluster.startUnlisted("a")));
            cluster.shared.setClusterId(clusterId);
            Member wrong = cluster.startUnlisted(secrets);

            cluster.assertHeldAfter(100, List.of(wrong));

            cluster.stop(wrong);
            cluster.shared.setClusterId("shop");
            cluster.awaitReady(List.of(cluster.startUnlisted("a")));
        });
    }

    /** It has no seed node to ask, but the other members keep contacting it. */
    @ParameterizedTest
    @CsvSource({"a, b, shop, false", "a, b, shop, true", "a, a, other, false", "'', a, shop, false"})
    void theOnlySeedNodeIsHeldIfAnUpdateBeginsWithIt(
            String oldSecrets, String secrets, String clusterId, boolean isNamed) {
        run(cluster -> {
            cluster.shared.setClusterId("shop");
            Member seed = cluster.formAroundOneSeed(oldSecrets, isNamed);
            cluster.stop(seed);
            Member wrong =
                    seed.host().start(cluster.withoutExpectedMembers(secrets).setClusterId(clusterId));

            cluster.assertHeldAfter(130, List.of(wrong));

            cluster.stop(wrong);
            cluster.assertReadyWithData(seed.host().start(cluster.options(oldSecrets)));
        });
    }

    /** Debian resolves the machine's own name to that address. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOnlySeedNodeIsHeldIfItsSeedLeadsToItsLoopback(boolean isWildcard) {
        run(cluster -> {
            Member seed = cluster.formAroundOneSeed("a", true);
            cluster.stop(seed);
            cluster.shared
                    .setSeedNodes(List.of("127.0.1.1:7280"))
                    .setListenAddress(isWildcard ? "0.0.0.0:7280" : seed.host().gossipAddress());
            Member wrong = seed.host().start(cluster.withoutExpectedMembers("b"));

            cluster.assertHeldAfter(130, List.of(wrong));

            cluster.stop(wrong);
            cluster.assertReadyWithData(seed.host().start(cluster.options("a")));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOnlySeedNodeIsHeldIfItHasNoSeedOrItsSeedHasBothIpVersions(boolean hasSeed) {
        run(cluster -> {
            Member seed = cluster.formAroundOneSeed("a", false);
            cluster.stop(seed);
            String address = seed.host().gossipAddress();
            cluster.shared.setSeedNodes(List.of()).setListenAddress(address);
            if (hasSeed) {
                cluster.shared.setSeedSource(vertx -> Future.succeededFuture(List.of(address, "[2001:db8::1]:7280")));
            }
            Member wrong = seed.host().start(cluster.withoutExpectedMembers("b"));

            cluster.assertHeldAfter(130, List.of(wrong));

            cluster.stop(wrong);
            cluster.assertReadyWithData(seed.host().start(cluster.options("a")));
        });
    }

    @Test
    void theOnlySeedNodeIsHeldIfASlowSeedSourceListsItInBothIpVersions() {
        run(cluster -> {
            Member seed = cluster.formAroundOneSeed("a", false);
            cluster.stop(seed);
            List<String> addresses = List.of(seed.host().gossipAddress(), "[2001:db8::1]:7280");
            cluster.shared
                    .setSeedNodes(List.of())
                    .setListenAddress(addresses.get(0))
                    .setSeedSource(vertx -> vertx.timer(12_000).map(addresses));

            cluster.assertHeldAfter(130, List.of(seed.host().start(cluster.withoutExpectedMembers("b"))));
        });
    }

    @Test
    void aSeedNodeWithoutSeedsHasTheSessionsWhenItsRestartCompletes() {
        run(cluster -> {
            Member seed = cluster.formAroundOneSeed("a", false);
            cluster.stop(seed);
            cluster.simulation.sleep(ofSeconds(90));
            cluster.shared.setSeedNodes(List.of()).setListenAddress(seed.host().gossipAddress());
            Member restarted = seed.host().start(cluster.options("a"));

            cluster.simulation.await(restarted.ready());

            assertThat(cluster.sessions(restarted)).isEqualTo(1);
        });
    }

    @Test
    void aPodWithItsOwnAddressAsTheOnlySeedIsHeld() {
        run(cluster -> {
            Member seed = cluster.formAroundOneSeed("a", false);
            cluster.stop(seed);
            Host pod = seed.host().setVariable("KUBERNETES_SERVICE_HOST", "192.0.2.250");

            cluster.assertHeldAfter(130, List.of(pod.start(cluster.withoutExpectedMembers("b"))));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOnlySeedNodeHasTheSessionsWhenItsRestartCompletesBesideAMemberWithAWrongSecret(boolean crashes) {
        run(cluster -> {
            Member seed = cluster.formAroundOneSeed("a", false);
            cluster.startUnlisted("b");
            if (crashes) {
                seed.kill();
            } else {
                cluster.stop(seed);
            }
            cluster.simulation.sleep(ofSeconds(90));
            Member restarted = seed.host().start(cluster.options("a"));

            assertThat(cluster.simulation.runUntil(restarted.ready()::succeeded, ofSeconds(20)))
                    .isTrue();
            assertThat(cluster.sessions(restarted)).isEqualTo(1);
        });
    }

    @Test
    void aLonePodThatExpectsOthersWaitsForOneWhileAnotherClusterContactsItsAddress() {
        run(cluster -> {
            Member former = cluster.formAroundOneSeed("a", true);
            former.kill();
            Member pod = former.host()
                    .setVariable("KUBERNETES_SERVICE_HOST", "192.0.2.250")
                    .start(cluster.options("b"));

            cluster.assertHeldAfter(40, List.of(pod));
            assertThat(reason(pod)).contains("If another cluster contacts this address");

            cluster.awaitReady(List.of(pod, cluster.startUnlisted("b")));
        });
    }

    @Test
    void aLonePodWithoutExpectedMembersStartsAtAnAddressThatAnotherClusterStillContacts() {
        run(cluster -> {
            Member former = cluster.formAroundOneSeed("a", true);
            former.kill();

            cluster.awaitReady(List.of(former.host()
                    .setVariable("KUBERNETES_SERVICE_HOST", "192.0.2.250")
                    .start(cluster.withoutExpectedMembers("b"))));
        });
    }

    /** They meet within the join, and are a majority of their seeds. */
    @ParameterizedTest
    @ValueSource(strings = {"a", ""})
    void newMembersThatAreEachOthersSeedsAreHeldByOneOldSeedNode(String oldSecrets) {
        run(cluster -> {
            cluster.awaitReady(cluster.startAll(oldSecrets));
            List<Host> hosts = List.of(cluster.newHost(), cluster.newHost());
            hosts.forEach(
                    host -> cluster.shared.addSeedNode(host.gossipAddress().toString()));

            cluster.assertHeldAfter(
                    100,
                    hosts.stream().map(host -> host.start(cluster.options("b"))).toList());
        });
    }

    @Test
    void aSeedNodeWithASecretDoesNotTakeAProbeForAnUnencryptedMember() {
        run(cluster -> {
            Member seed = cluster.start("a");
            cluster.awaitReady(List.of(seed));
            cluster.startUnlisted("b");

            cluster.simulation.sleep(ofSeconds(20));

            assertThat(Objects.requireNonNull(seed.node()).health().refused())
                    .containsEntry("PLAIN", 0L)
                    .doesNotContainEntry("UNKNOWN_SECRET", 0L);
        });
    }

    @Test
    void aMemberThatIsNoSeedNodeReleasesNobodyByServingOrCrashing() {
        run(cluster -> {
            Member old = cluster.start("a");
            cluster.awaitReady(List.of(old, cluster.startLite("a")));
            List<Member> held = cluster.startAll("b");
            cluster.assertHeldAfter(15, held);

            Member unlisted = cluster.newHost().start(cluster.options("b").setStartHold(StartHold.OFF));
            cluster.awaitReady(List.of(unlisted));
            cluster.assertHeldAfter(70, held);
            unlisted.kill();
            cluster.assertHeldAfter(20, held);

            write("b", "ab");
            cluster.awaitReady(held);
        });
    }

    @Test
    void aServingSeedNodeReleasesAMemberAlthoughAnotherHasAWrongSecret() {
        run(cluster -> {
            cluster.awaitReady(cluster.startAll("a"));
            List<Member> wrong = cluster.startAll("b");
            List<Member> corrected = cluster.startAll("c");
            cluster.assertHeldAfter(15, corrected);

            write("c", "a");
            cluster.awaitReady(corrected);
            cluster.assertHeldAfter(5, wrong);
        });
    }

    /** It cannot be told from a member with a wrong cluster id. */
    @ParameterizedTest(name = "the name lists members that are not ready: {0}")
    @ValueSource(booleans = {true, false})
    void aStaleSeedAddressInAnotherClusterHoldsUntilTheNameDropsIt(boolean isListed) {
        run(cluster -> {
            Host foreign = cluster.newHost();
            cluster.listed.add(foreign.start(cluster.options("b")
                    .setClusterId("other")
                    .setListenAddress(foreign.gossipAddress())
                    .setSeedNodes(List.of())));
            Member first = isListed ? cluster.start("a") : cluster.startUnlisted("a");
            cluster.assertHeldAfter(40, List.of(first));

            cluster.listed.remove(0);
            cluster.simulation.sleep(ofSeconds(isListed ? 0 : 90));

            cluster.awaitReady(List.of(first));
        });
    }

    @Test
    @Tag("long")
    void aRestartOfAllUnderDifferingSecretsHoldsAllUntilTheyAgree() {
        run(cluster -> {
            cluster.form("a").forEach(Member::kill);
            List<Member> restarted = cluster.startAll("a", "a", "b");
            cluster.assertHeldAfter(320, restarted);

            cluster.stop(restarted.get(2));

            cluster.awaitReady(List.of(restarted.get(0), restarted.get(1), cluster.start("a")));
        });
    }

    @Test
    void membersRestartInTheMiddleOfARotation() {
        run(cluster -> {
            cluster.stop(cluster.form("ab").get(2));
            cluster.assertReadyWithData(cluster.start("ba"));

            cluster.listed.stream().filter(member -> !member.hasEnded()).forEach(Member::kill);

            cluster.awaitReady(cluster.startAll("ab", "ba", "ba"));
        });
    }

    /** No member is ever live at the seed address, and the one behind it encrypts with another secret. */
    @Test
    void aMemberJoinsThroughALoadBalancerInTheMiddleOfARotation() {
        run(cluster -> {
            Host balancer = cluster.newHost();
            cluster.simulation
                    .network()
                    .forwardGossip(balancer, cluster.form("ab").get(0).host());
            cluster.shared.setSeedNodes(List.of(balancer.gossipAddress()));

            cluster.assertReadyWithData(cluster.startUnlisted("ba"));
        });
    }

    @Test
    void aWorkerThatStartsFirstBecomesReadyWithTheDataMembersAndStaysReady() {
        run(cluster -> {
            Member worker = cluster.startLite("a");
            cluster.simulation.sleep(ofSeconds(20));
            assertThat(worker.ready().succeeded()).isTrue();
            assertThat(reason(worker)).contains("no data member", "start-hold=off");

            List<Member> data = cluster.form("a");
            cluster.awaitReady(List.of(worker));
            data.forEach(Member::kill);
            cluster.simulation.sleep(ofSeconds(20));

            assertThat(kinds(worker)).contains(Kind.NO_DATA_MEMBERS);
            assertThat(isReady(worker)).isTrue();
        });
    }

    private void run(Consumer<Cluster> body) {
        Simulation.run(1, simulation -> body.accept(new Cluster(simulation)));
    }

    private String write(String file, String secrets) {
        List<String> lines = secrets.chars()
                .mapToObj(letter -> ("0123456789abcde" + (char) letter).repeat(4))
                .toList();
        try {
            return Files.write(directory.resolve(file), lines).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Problem> problems(Member member) {
        return Health.problems(Objects.requireNonNull(member.node()));
    }

    private static List<Kind> kinds(Member member) {
        return problems(member).stream().map(Problem::kind).toList();
    }

    private static String reason(Member member) {
        return Health.holdReason(Objects.requireNonNull(member.node())).orElse("");
    }

    private static boolean isReady(Member member) {
        return member.ready().succeeded() && Health.isReady(problems(member));
    }

    /** As in Kubernetes, each process has a new address, and one name lists the data members. */
    private final class Cluster {
        final Simulation simulation;
        final List<Member> listed = new ArrayList<>();
        final GossipNodeOptions shared =
                new GossipNodeOptions().setExpectedMembers(3).addSeedNode("members.test:7280");
        private int hosts;

        Cluster(Simulation simulation) {
            this.simulation = simulation;
            simulation
                    .nameServer()
                    .put(
                            "members.test",
                            () -> listed.stream()
                                    .filter(member -> !member.hasEnded())
                                    .map(Member::host)
                                    .toList());
        }

        Host newHost() {
            return simulation.addHost("m" + hosts++);
        }

        GossipNodeOptions options(String secrets) {
            return new GossipNodeOptions(shared).setSecretFile(secrets.isEmpty() ? null : write(secrets, secrets));
        }

        /** With that setting, any sender would hold a lone member, whatever its seeds. */
        GossipNodeOptions withoutExpectedMembers(String secrets) {
            return options(secrets).setExpectedMembers(null);
        }

        Member start(String secrets) {
            Member member = startUnlisted(secrets);
            listed.add(member);
            return member;
        }

        Member startUnlisted(String secrets) {
            return newHost().start(options(secrets));
        }

        List<Member> startAll(String... secrets) {
            return Stream.of(secrets).map(this::start).toList();
        }

        Member startLite(String secrets) {
            return newHost().start(options(secrets).setLiteMember(true));
        }

        void stop(Member member) {
            simulation.await(member.stop());
        }

        /** Starts three members, and gives them a session and a counter. */
        List<Member> form(String secrets) {
            return fill(startAll(secrets, secrets, secrets));
        }

        /** Does the same with one seed node, given by its name or its address; {@return that member} */
        Member formAroundOneSeed(String secrets, boolean isNamed) {
            Host host = newHost();
            simulation.nameServer().put("seed.test", () -> List.of(host));
            shared.setSeedNodes(List.of(isNamed ? "seed.test:7280" : host.gossipAddress()));
            return fill(List.of(host.start(options(secrets)), startUnlisted(secrets), startUnlisted(secrets)))
                    .get(0);
        }

        private List<Member> fill(List<Member> members) {
            awaitReady(members);
            simulation.await(members.get(0)
                    .call(vertx ->
                            vertx.sharedData().getAsyncMap(SESSIONS).compose(map -> map.put("session", "user"))));
            assertThat(increment(members.get(0))).isEqualTo(1);
            return members;
        }

        void awaitReady(List<Member> members) {
            for (int i = 0; i < 400 && !members.stream().allMatch(WrongSecretTest::isReady); i++) {
                simulation.sleep(ofMillis(50));
            }
            assertThat(members).as(() -> simulation.timeline().toString()).allMatch(WrongSecretTest::isReady);
        }

        /** A member that has been ready is never held again, so one check covers the whole time. */
        void assertHeldAfter(int seconds, List<Member> members) {
            simulation.sleep(ofSeconds(seconds));
            for (Member member : members) {
                assertThat(reason(member)).contains("another secret", "start-hold=off");
                assertThat(kinds(member)).noneMatch(Kind::needsRestart);
                assertThat(member.ready().isComplete()).isFalse();
                if (Objects.requireNonNull(member.node()).options().getExpectedMembers() != null) {
                    assertThat(GroupAdmin.status(simulation, member).group()).isNull();
                }
            }
        }

        void assertReadyWithData(Member member) {
            awaitReady(List.of(member));
            assertThat(sessions(member)).isEqualTo(1);
            assertThat(increment(member)).isEqualTo(2);
        }

        int sessions(Member member) {
            return simulation.await(member.call(
                    vertx -> vertx.sharedData().getAsyncMap(SESSIONS).compose(AsyncMap::size)));
        }

        private long increment(Member member) {
            return simulation.await(member.call(
                    vertx -> vertx.sharedData().getCounter("counter").compose(Counter::incrementAndGet)));
        }
    }
}
