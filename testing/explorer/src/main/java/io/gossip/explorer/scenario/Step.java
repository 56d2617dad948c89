/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

/**
 * One step of a scenario. Components that the action does not use are 0.
 *
 * @param action what happens
 * @param target the number of a member, or of a seed name
 * @param amount the size of the fault, or the number of a second member
 * @param millis how long the fault or the sleep lasts
 */
public record Step(Action action, int target, long amount, long millis) {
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
        String arguments = switch (action.shape()) {
            case TIME -> "" + millis;
            case MEMBER -> "" + target;
            case MEMBER_AMOUNT -> target + ", " + amount;
            case FAULT -> target + ", " + millis;
            case FAULT_AMOUNT -> target + ", " + amount + ", " + millis;
        };
        return "." + action.methodName() + "(" + arguments + ")";
    }
}
