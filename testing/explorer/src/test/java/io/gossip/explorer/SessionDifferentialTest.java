/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipSessionStore;
import io.gossip.explorer.BrowserScript.Action;
import io.gossip.explorer.BrowserScript.Click;
import io.gossip.explorer.BrowserScript.Delivery;
import io.gossip.explorer.ScriptedBrowser.Observation;
import io.gossip.explorer.ScriptedBrowser.Phase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.sstore.LocalSessionStore;
import io.vertx.ext.web.sstore.SessionStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Plays the same scripts against {@code LocalSessionStore} at one member and {@code GossipSessionStore} at three. The user must see
 * what the former shows in some order of the overlapping requests, apart from the differences that the guide lists.
 *
 * <p>The local store shares one object between requests, so it is no model for safety. {@link LoginRacesTest} covers that.
 *
 * <p>{@code -Dgossip.script=SEED} repeats one script, with other network delays each time.
 */
@Tag("slow")
class SessionDifferentialTest {
    private static final int SCRIPTS = Integer.getInteger("gossip.scripts", 30);
    private static final long SEED = Long.getLong("gossip.seed", 1);
    private static final int LOCAL_PORT = 8080;
    private static final int CLUSTER_PORT = 8081;
    private static final Observation USER = new Observation(Phase.OVERLAPPING, "user");

    /** The rows of the guide's table that a script can meet. */
    private enum Difference {
        WITHIN_ONE_ATTRIBUTE,
        UNSTORED_CHANGE,
        EMBEDDED_TOKEN,
        RESPONSE_ORDER,
        PARALLEL_NEW_IDS,
        CONSISTENT_LOGINS,
        CHANGE_BESIDE_NEW_ID,
        LOGOUT_BESIDE_NEW_ID
    }

    /** A script and what it has shown in the cluster. */
    private record Trial(BrowserScript script, Shop.Kind kind, Map<Observation, Object> seen) {
        /** {@return the rows that explain all deviations from a local run; empty if one has no explanation} */
        Optional<Set<Difference>> explain(Map<Observation, Object> local) {
            Set<Difference> rows = EnumSet.noneOf(Difference.class);
            for (Observation observation : local.keySet()) {
                if (!Objects.equals(local.get(observation), seen.get(observation))) {
                    Optional<Difference> row = Stream.of(Difference.values())
                            .filter(any -> allows(any, observation))
                            .findFirst();
                    if (row.isEmpty()) {
                        return Optional.empty();
                    }
                    rows.add(row.get());
                }
            }
            return Optional.of(rows);
        }

        private boolean allows(Difference row, Observation observation) {
            if (observation.phase() == Phase.BEFORE && row != Difference.UNSTORED_CHANGE) {
                return false;
            }
            if (observation.equals(new Observation(Phase.AFTER, "form"))) {
                return false;
            }
            Set<String> basket = basket(Phase.OVERLAPPING);
            boolean keepsBasket = basket.containsAll(basket(Phase.BEFORE));
            String subject = observation.subject();
            List<Click> writers = script.overlapping().stream()
                    .filter(click -> click.subject().equals(subject))
                    .toList();
            boolean isContended = writers.size() > 1;
            long newIds = script.count(Action::changesId);
            boolean areLogins = newIds == script.count(Action::isLogin)
                    && "".equals(seen.get(new Observation(Phase.BEFORE, "user")));
            return switch (row) {
                case WITHIN_ONE_ATTRIBUTE ->
                    isContended
                            && subject.equals("basket")
                            && keepsBasket
                            && basket.size() > basket(Phase.BEFORE).size();
                case UNSTORED_CHANGE -> subject.equals("draft") && "".equals(seen.get(observation));
                case EMBEDDED_TOKEN ->
                    isContended
                            && script.embedsToken()
                            && observation.equals(new Observation(Phase.OVERLAPPING, "form"));
                case RESPONSE_ORDER ->
                    isContended
                            && subject.equals("form")
                            && writers.stream()
                                    .limit(writers.size() - 1)
                                    .anyMatch(click -> click.delivery() == Delivery.LATE);
                case PARALLEL_NEW_IDS -> newIds > 1 && !areLogins && basket.isEmpty();
                case CONSISTENT_LOGINS -> newIds > 1 && kind == Shop.Kind.CONSISTENT && basket.isEmpty();
                case CHANGE_BESIDE_NEW_ID -> newIds > 0 && !writers.isEmpty() && keepsBasket;
                case LOGOUT_BESIDE_NEW_ID ->
                    script.count(Action.LOGOUT::equals) > 0
                            && keepsBasket
                            && script.overlapping().get(0).action().changesId()
                            && script.overlapping().get(0).delivery() == Delivery.LATE;
            };
        }

        private Set<String> basket(Phase phase) {
            return seen.get(new Observation(phase, "basket")) instanceof JsonObject items
                    ? items.fieldNames()
                    : Set.of();
        }

        /** A session holds one OAuth2 state. With any store, the callback gets 401 if a parallel login has stored its state later. */
        private boolean rejectsOauthState(Map<Observation, Object> local) {
            return script.count(Action.OAUTH_LOGIN::equals) > 1
                    && List.of(401).equals(local.get(new Observation(Phase.OVERLAPPING, "statuses")));
        }

        /** {@return the shortest explanation that any order gives} */
        Optional<Set<Difference>> compareWith(ScriptedBrowser local) {
            Map<Observation, Object> original = local.play(script);
            Optional<Set<Difference>> best = explain(original);
            boolean needsUser = !"".equals(original.get(USER)) && script.count(Action.LOGOUT::equals) == 0;
            for (List<Click> order : script.orders()) {
                if (best.filter(Set::isEmpty).isPresent()) {
                    break;
                }
                Stream<Set<Difference>> others = Stream.of(
                                local.playSerially(script, order), local.playReordered(script, order))
                        // An unlucky order excuses no lost login.
                        .filter(other -> !needsUser || !"".equals(other.get(USER)) || rejectsOauthState(other))
                        .flatMap(other -> explain(other).stream());
                best = Stream.concat(best.stream(), others).min(Comparator.comparingInt(Set::size));
            }
            return best;
        }
    }

    @ParameterizedTest
    @EnumSource
    void aUserSeesWhatOneMachineShows(Shop.Kind kind) {
        Map<String, Integer> counts = new TreeMap<>();
        List<String> unexplained = new ArrayList<>();
        Set<Object> results = new HashSet<>();
        Shop.run(kind, shop -> {
            serve(shop, 0, LOCAL_PORT, LocalSessionStore::create);
            ScriptedBrowser local = new ScriptedBrowser(shop, LOCAL_PORT, 1);
            ScriptedBrowser clustered = new ScriptedBrowser(shop, CLUSTER_PORT, 3);
            IntStream.range(0, 3)
                    .forEach(i -> serve(
                            shop,
                            i,
                            CLUSTER_PORT,
                            vertx -> clustered.watch(GossipSessionStore.create(vertx, shop.map))));
            new SplittableRandom(SEED)
                    .longs(SCRIPTS)
                    .map(seed -> Long.getLong("gossip.script", seed))
                    .mapToObj(BrowserScript::of)
                    .forEach(script -> {
                        Trial trial = new Trial(script, kind, clustered.play(script));
                        if (clustered.hasOvertakenWrite()) { // excuses nothing: the later look is compared
                            counts.merge("REQUEST_BEFORE_WRITE", 1, Integer::sum);
                        }
                        results.addAll(trial.seen().values());
                        trial.compareWith(local)
                                .ifPresentOrElse(
                                        rows -> (rows.isEmpty() ? Set.of("EQUAL") : rows)
                                                .forEach(row -> counts.merge(row.toString(), 1, Integer::sum)),
                                        () -> unexplained.add(describe(trial, local.play(script))));
                    });
        });
        System.out.println(SCRIPTS + " scripts from seed " + SEED + ", " + kind + ": " + counts + ", unexplained: "
                + unexplained.size());

        assertThat(unexplained).isEmpty();
        if (Long.getLong("gossip.script") == null) {
            assertThat(results).as("each kind of login, and an accepted form").contains("ada", "bob", "olga", 200);
        }
    }

    private static String describe(Trial trial, Map<Observation, Object> local) {
        return local.keySet().stream()
                .filter(key -> !Objects.equals(local.get(key), trial.seen().get(key)))
                .map(key -> key + " is " + trial.seen().get(key) + " instead of " + local.get(key))
                .collect(Collectors.joining("\n  ", trial.script() + "\n  ", ""));
    }

    private static void serve(Shop shop, int member, int port, Function<Vertx, SessionStore> store) {
        String address = shop.member(member).host().address();
        shop.fleet.at(shop.member(member), vertx -> ScriptedSite.serve(vertx, store.apply(vertx), address, port));
    }
}
