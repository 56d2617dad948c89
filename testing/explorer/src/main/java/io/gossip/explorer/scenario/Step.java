/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import java.util.Map;

/**
 * One step of a scenario. Components that the action does not use are 0.
 *
 * @param action what happens
 * @param target the number of a member or of a seed name, or a role such as {@link Scenario#LEADER}
 * @param amount the size of the fault, or the number of a second member
 * @param millis how long the fault or the sleep lasts
 */
public record Step(Action action, int target, long amount, long millis) {
    private static final Map<Integer, String> ROLES = Map.of(
            Scenario.LEADER,
            "LEADER",
            Scenario.HOLDER,
            "HOLDER",
            Scenario.SINGLETON,
            "SINGLETON",
            Scenario.CRASHED,
            "CRASHED",
            Scenario.BYSTANDER,
            "BYSTANDER",
            Scenario.EVERYONE,
            "EVERYONE");

    public Step {
        if (target < 0 || millis < 0) {
            throw new IllegalArgumentException(action.methodName()
                    + " needs a target and a duration of at least 0, but has " + target + " and " + millis);
        }
    }

    /** {@return whether this step names the member} */
    public boolean involves(int member) {
        return !action.targetsName() && (target == member || (action.hasSecondMember() && amount == member));
    }

    /** {@return the call of {@link Scenario} that adds this step} */
    @Override
    public String toString() {
        String first = ROLES.getOrDefault(target, Integer.toString(target));
        String arguments = switch (action.shape()) {
            case TIME -> "" + millis;
            case MEMBER -> first;
            case MEMBER_AMOUNT -> first + ", " + amount;
            case FAULT -> first + ", " + millis;
            case FAULT_AMOUNT -> first + ", " + amount + ", " + millis;
        };
        return "." + action.methodName() + "(" + arguments + ")";
    }
}
