/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

/** The state of a member in the {@link MemberTable}. The engine and applications see the first three as live. */
public enum Status {
    RUNNING,
    /** See {@link Pause#SHORT}. */
    PAUSED,
    /** See {@link Pause#LONG}. */
    LONG_PAUSED,
    /** Declared dead, or not yet seen live. */
    DEAD,
    LEFT;

    static Status of(Pause pause) {
        return switch (pause) {
            case NONE -> RUNNING;
            case SHORT -> PAUSED;
            case LONG -> LONG_PAUSED;
        };
    }

    Pause pause() {
        return switch (this) {
            case PAUSED -> Pause.SHORT;
            case LONG_PAUSED -> Pause.LONG;
            case RUNNING, DEAD, LEFT -> Pause.NONE;
        };
    }

    boolean isLive() {
        return this == RUNNING || this == PAUSED;
    }

    public boolean isLiveOrPaused() {
        return isLive() || this == LONG_PAUSED;
    }
}
