/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a user does at the {@link ScriptedSite}: single requests, then requests that overlap, then single ones again.
 *
 * @param seed chooses the members and their pauses
 * @param embedsToken whether a form is submitted with the CSRF token of its page, instead of that in the cookie
 */
record BrowserScript(long seed, List<Click> before, List<Click> overlapping, List<Click> after, boolean embedsToken) {
    enum Action {
        VIEW,
        SET,
        REMOVE,
        ADD_TO_BASKET,
        OPEN_FORM,
        NEW_ID,
        FORM_LOGIN,
        BASIC_LOGIN,
        OAUTH_LOGIN,
        LOGOUT,
        LOGOUT_AND_REROUTE,
        LOGOUT_WITH_401,
        SOCKET_SET,
        SOCKET_LOGOUT,
        SET_AND_FAIL,
        SET_AND_REROUTE;

        String path() {
            return "/" + name();
        }

        boolean isLogin() {
            return this == FORM_LOGIN || this == BASIC_LOGIN || this == OAUTH_LOGIN;
        }

        boolean skipsFlush() {
            return this == LOGOUT_AND_REROUTE || this == LOGOUT_WITH_401 || this == SOCKET_LOGOUT;
        }

        boolean changesId() {
            return isLogin() || this == NEW_ID;
        }
    }

    /** What becomes of a response. A browser drops that of the first click when the user clicks again. */
    enum Delivery {
        PROMPT,
        LATE,
        DROPPED
    }

    /** A request that works for some time after it has loaded its session. Its subject is the observation that it changes. */
    record Click(Action action, String subject, int value, int workMillis, Delivery delivery) {
        Click with(int millis, Delivery other) {
            return new Click(action, subject, value, millis, other);
        }
    }

    private static final List<Action> LOGINS = List.of(Action.FORM_LOGIN, Action.BASIC_LOGIN, Action.OAUTH_LOGIN);
    private static final List<Action> CHANGES =
            List.of(Action.VIEW, Action.SET, Action.SET, Action.REMOVE, Action.ADD_TO_BASKET, Action.OPEN_FORM);
    private static final List<Action> ENDS =
            List.of(Action.NEW_ID, Action.FORM_LOGIN, Action.BASIC_LOGIN, Action.LOGOUT);

    static BrowserScript of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Click> before = singles(random);
        before.add(click(random, Action.ADD_TO_BASKET));
        return new BrowserScript(seed, before, overlapping(random), singles(random), random.nextInt(4) == 0);
    }

    private static List<Click> singles(SplittableRandom random) {
        List<Click> clicks = new ArrayList<>();
        for (int left = random.nextInt(4); left > 0; left--) {
            clicks.add(click(random, pick(random, List.of(Action.values()))));
        }
        return clicks;
    }

    private static List<Click> overlapping(SplittableRandom random) {
        int pattern = random.nextInt(8);
        boolean isDoubleClick = pattern < 2;
        List<Action> actions = switch (pattern) {
            case 0, 1 -> Collections.nCopies(2, pick(random, LOGINS));
            case 2 -> Collections.nCopies(3, Action.BASIC_LOGIN);
            case 3 -> Collections.nCopies(random.nextInt(2, 4), Action.OPEN_FORM);
            case 4 -> List.of(pick(random, ENDS), pick(random, random.nextBoolean() ? ENDS : CHANGES));
            case 5 -> List.of(pick(random, CHANGES), pick(random, ENDS), pick(random, CHANGES));
            default -> List.of(pick(random, CHANGES), pick(random, CHANGES), pick(random, CHANGES));
        };
        List<Click> clicks = new ArrayList<>();
        int millis = 20;
        for (Action action : actions) {
            millis += random.nextInt(action.isLogin() ? 0 : 4, 15);
            Delivery delivery = random.nextInt(10) == 0 ? Delivery.LATE : Delivery.PROMPT;
            clicks.add(click(random, action)
                    .with(millis, isDoubleClick && clicks.isEmpty() ? Delivery.DROPPED : delivery));
        }
        return clicks;
    }

    private static Click click(SplittableRandom random, Action action) {
        String subject = switch (action) {
            case SET, REMOVE, SOCKET_SET -> pick(random, List.of("language", "theme"));
            case SET_AND_FAIL, SET_AND_REROUTE -> "draft";
            case ADD_TO_BASKET -> "basket";
            case OPEN_FORM -> "form";
            default -> "";
        };
        return new Click(action, subject, random.nextInt(1_000_000), 1, Delivery.PROMPT);
    }

    private static <T> T pick(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    long count(Predicate<Action> test) {
        return overlapping.stream().map(Click::action).filter(test).count();
    }

    /** {@return every order of the overlapping requests} */
    List<List<Click>> orders() {
        Stream<List<Click>> orders = Stream.of(List.of());
        for (Click click : overlapping) {
            orders = orders.flatMap(
                    order -> IntStream.rangeClosed(0, order.size()).mapToObj(position -> {
                        List<Click> longer = new ArrayList<>(order);
                        longer.add(position, click);
                        return longer;
                    }));
        }
        return orders.toList();
    }
}
