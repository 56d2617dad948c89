/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import java.util.Locale;
import java.util.regex.Pattern;

/** The kinds of step. Each is described by the method of {@link Scenario} with the same name. */
public enum Action {
    SLEEP(Shape.TIME),
    AWAIT_READY(Shape.MEMBER),
    AWAIT_END(Shape.MEMBER),
    FILL(Shape.MEMBER_AMOUNT),
    GROW_LOG(Shape.MEMBER),
    EXHAUST(Shape.MEMBER),
    OVERLOAD(Shape.MEMBER),
    CHECKPOINT(Shape.MEMBER),
    START(Shape.MEMBER),
    START_ELSEWHERE(Shape.MEMBER),
    START_AT(Shape.MEMBER_AMOUNT),
    STOP(Shape.MEMBER),
    CLOSE_NODE(Shape.MEMBER),
    EXIT(Shape.MEMBER),
    EXIT_AND_CLOSE(Shape.MEMBER_AMOUNT),
    KILL(Shape.MEMBER),
    POWER_OFF(Shape.MEMBER),
    WIPE_DISK(Shape.MEMBER),
    CORRUPT_DISK(Shape.MEMBER),
    COPY_DISK(Shape.MEMBER),
    RESTORE_DISK(Shape.MEMBER),
    SLOW_DISK(Shape.FAULT_AMOUNT),
    FILL_DISK(Shape.FAULT),
    FAIL_DISK(Shape.FAULT),
    PAUSE(Shape.FAULT),
    SUSPEND(Shape.FAULT),
    STALL_APPLICATION(Shape.FAULT),
    STALL_NODE(Shape.FAULT),
    STARVE(Shape.FAULT_AMOUNT),
    ISOLATE(Shape.FAULT),
    ISOLATE_PAIR(Shape.FAULT_AMOUNT),
    SPLIT(Shape.FAULT),
    REJECT(Shape.FAULT),
    CUT(Shape.FAULT_AMOUNT),
    BLOCK_GOSSIP(Shape.FAULT),
    BLOCK_PEER_PORT(Shape.FAULT),
    BLOCK_BUS(Shape.FAULT),
    DROP_CONNECTION(Shape.MEMBER_AMOUNT),
    RESET_CONNECTION(Shape.MEMBER_AMOUNT),
    FORGET_IDLE(Shape.MEMBER_AMOUNT),
    LOSE(Shape.FAULT_AMOUNT),
    DELAY(Shape.FAULT_AMOUNT),
    THROTTLE(Shape.FAULT_AMOUNT),
    JUMP_CLOCK(Shape.FAULT_AMOUNT),
    DELAY_LOOKUPS(Shape.FAULT_AMOUNT),
    STALE_LOOKUPS(Shape.FAULT),
    FAIL_LOOKUPS(Shape.FAULT);

    /** The components of a step that an action uses. */
    enum Shape {
        TIME,
        MEMBER,
        MEMBER_AMOUNT,
        FAULT,
        FAULT_AMOUNT
    }

    private final Shape shape;

    Action(Shape shape) {
        this.shape = shape;
    }

    Shape shape() {
        return shape;
    }

    /** {@return whether this is a fault that ends by itself} */
    public boolean isTimedFault() {
        return shape == Shape.FAULT || shape == Shape.FAULT_AMOUNT;
    }

    /** {@return whether this is a timed fault, or one that never ends, so that the members have to work around it} */
    public boolean isFault() {
        return isTimedFault() || this == DROP_CONNECTION || this == RESET_CONNECTION || this == FORGET_IDLE;
    }

    /** {@return whether this ends a process gracefully} */
    public boolean isStop() {
        return this == STOP || this == CLOSE_NODE || this == EXIT || this == EXIT_AND_CLOSE;
    }

    /** {@return whether this ends a process without a handover} */
    public boolean isCrash() {
        return this == KILL || this == POWER_OFF;
    }

    /** {@return whether this keeps some or all threads of a member from running} */
    public boolean freezes() {
        return this == PAUSE || this == SUSPEND || this == STALL_APPLICATION || this == STALL_NODE;
    }

    /** {@return whether this keeps the holders of a member's locks from running} */
    public boolean freezesApplication() {
        return freezes() && this != STALL_NODE;
    }

    /** {@return whether this is a timed fault of a disk} */
    public boolean targetsDisk() {
        return this == SLOW_DISK || breaksDisk();
    }

    /** {@return whether this makes the writes or flushes of a disk fail} */
    public boolean breaksDisk() {
        return this == FILL_DISK || this == FAIL_DISK;
    }

    /** {@return whether the target is a seed name rather than a member} */
    public boolean targetsName() {
        return this == DELAY_LOOKUPS || this == STALE_LOOKUPS || this == FAIL_LOOKUPS;
    }

    /** {@return whether the amount is a second member} */
    public boolean hasSecondMember() {
        return this == ISOLATE_PAIR || this == CUT;
    }

    /** {@return the name of the method of {@link Scenario}} */
    public String methodName() {
        return Pattern.compile("_(.)")
                .matcher(name().toLowerCase(Locale.ROOT))
                .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
    }
}
