/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.Release;
import io.gossip.cluster.sessions.ShopClient.Reply;
import io.gossip.testkit.RandomSeed;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Pages send six requests of one session at once, to random event loops of three members. */
class ParallelRequestsIT {
    private static final int PAGES = Scale.of("pages", 60, 5_000);
    private static final int CONTROL_PAGES = Scale.of("controlPages", 60, 600);

    /** The changes affect different attributes: "book" changes one in place, "redeem" removes one, and the others add one. */
    private static final List<List<String>> KINDS = List.of(
            List.of("logout", "read", "read", "read", "read", "read"),
            List.of("logout", "book", "language", "read", "read", "read"),
            List.of("book", "read", "read", "read", "read", "read"),
            List.of("book", "language", "read", "read", "read", "read"),
            List.of("book", "language", "redeem", "read", "read", "read"),
            List.of("book", "language", "redeem", "theme", "currency", "address"));

    private enum Verdict {
        LOGOUT_KEPT,
        LOGOUT_UNDONE,
        CHANGES_KEPT,
        CHANGE_LOST,
        REQUEST_FAILED,
        /** A member lagged during the page, in which case the store promises only that a logout takes effect later. */
        LAGGED
    }

    private record Page(String id, List<String> confirmed, List<String> failures, boolean acknowledged) {}

    private final long randomSeed = RandomSeed.get();
    private final ShopClient client = new ShopClient();

    @Test
    void undoNoLogoutAndLoseNoConfirmedChange() {
        try (client;
                ProcessCluster cluster = new ProcessCluster("parallel", 256)) {
            cluster.start(3, Release.CURRENT);

            assertThat(browse(cluster, WebShop.Store.GENERIC, CONTROL_PAGES))
                    .as("the generic store, which shows that the requests overlap")
                    .containsKeys(Verdict.LOGOUT_KEPT, Verdict.CHANGE_LOST)
                    .doesNotContainKey(Verdict.LOGOUT_UNDONE);
            assertThat(browse(cluster, WebShop.Store.GOSSIP, PAGES))
                    .containsKeys(Verdict.LOGOUT_KEPT, Verdict.CHANGES_KEPT)
                    .doesNotContainKeys(Verdict.LOGOUT_UNDONE, Verdict.CHANGE_LOST, Verdict.REQUEST_FAILED);
        }
    }

    /** Judges each page when it has its responses, and again after the last page. Returns the number of pages with each verdict. */
    private Map<Verdict, Integer> browse(ProcessCluster cluster, WebShop.Store store, int count) {
        List<List<Integer>> members =
                cluster.members().stream().map(member -> member.openShop(store)).toList();
        List<Integer> ports = members.stream().flatMap(List::stream).toList();
        List<Integer> onePerMember =
                members.stream().map(member -> member.get(0)).toList();
        Map<Page, Verdict> first = new ConcurrentHashMap<>();
        List<Page> pages = client.inParallel(count, number -> {
            Page page = load(number, ports);
            first.put(page, judge(page, onePerMember));
            return page;
        });
        List<Verdict> last = client.inParallel(count, number -> judge(pages.get(number), onePerMember));

        Map<Verdict, Integer> counts = new EnumMap<>(Verdict.class);
        for (int number = 0; number < count; number++) {
            Page page = pages.get(number);
            Set<Verdict> verdicts = EnumSet.of(Objects.requireNonNull(first.get(page)), last.get(number));
            verdicts.forEach(verdict -> counts.merge(verdict, 1, Integer::sum));
            verdicts.removeAll(List.of(Verdict.LOGOUT_KEPT, Verdict.CHANGES_KEPT));
            if (store == WebShop.Store.GOSSIP && !verdicts.isEmpty()) {
                cluster.report(first.get(page) + ", then " + last.get(number) + ": " + page + ", stored: "
                        + client.stored(onePerMember, page.id()));
                if (page.confirmed().contains("logout")) {
                    Await.until(() ->
                            assertThat(client.stored(onePerMember, page.id())).noneMatch(Reply::isLoggedIn));
                }
            }
        }
        cluster.report(count + " pages with the " + store + " store: " + counts);
        return counts;
    }

    private Page load(int number, List<Integer> ports) {
        SplittableRandom random = new SplittableRandom(randomSeed + number);
        Supplier<Integer> anyPort = () -> ports.get(random.nextInt(ports.size()));
        Reply login = client.call(anyPort.get(), "", "login");
        assertThat(login.failure()).isEmpty();

        List<String> actions = KINDS.get(number % KINDS.size());
        // Handlers that end together make writes cross. Slow ones write what they have loaded long before.
        int workMillis = random.nextBoolean() ? 0 : 20;
        List<Reply> replies = ShopClient.all(actions.stream()
                .map(action -> client.send(anyPort.get(), login.id(), action, random.nextInt(workMillis + 1)))
                .toList());

        List<String> confirmed = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (int i = 0; i < actions.size(); i++) {
            if (!replies.get(i).isConfirmed()) {
                failures.add(actions.get(i) + ": " + replies.get(i));
            } else if (!actions.get(i).equals("read")) {
                confirmed.add(actions.get(i));
            }
        }
        return new Page(
                login.id(),
                confirmed,
                failures,
                login.acknowledged() && replies.stream().allMatch(Reply::acknowledged));
    }

    private Verdict judge(Page page, List<Integer> ports) {
        if (!page.acknowledged()) {
            return Verdict.LAGGED;
        }
        List<Reply> copies = client.stored(ports, page.id());
        if (page.confirmed().contains("logout")) {
            return copies.stream().anyMatch(Reply::isLoggedIn) ? Verdict.LOGOUT_UNDONE : Verdict.LOGOUT_KEPT;
        }
        if (!copies.stream().allMatch(copy -> copy.effects().containsAll(page.confirmed()))) {
            return Verdict.CHANGE_LOST;
        }
        return page.failures().isEmpty() ? Verdict.CHANGES_KEPT : Verdict.REQUEST_FAILED;
    }
}
