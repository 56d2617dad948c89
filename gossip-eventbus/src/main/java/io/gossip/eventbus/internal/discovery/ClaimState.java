/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

/** Where a {@link Claim} is in its life. Its health, a drain and the stop of its member are separate facts, which can come and go. */
enum ClaimState {
    /** Its key shows it, unless it shows another claim. */
    ACTIVE,

    /** Its key no longer shows it, but requests may still arrive. */
    WITHDRAWING,

    /** A lease that was not renewed. Its key shows it as expired, and requests may still arrive. */
    EXPIRING,

    /** Such a lease once no more requests are expected. */
    EXPIRED,

    /** Nothing is left of it, except for servers that wait for the end of their owner. */
    ENDED;

    enum Event {
        /** The first write of its key has failed. */
        REJECT,

        /** Its owner has withdrawn it, or ends. */
        WITHDRAW,

        /** It was not renewed in time. */
        EXPIRE,

        /** Its withdrawal is complete. */
        SETTLE,

        /** Its expiry need no longer be shown. */
        FORGET
    }

    /** {@return the state after an event} Triggers overlap, so an event that does not apply changes nothing. */
    ClaimState after(Event event) {
        return switch (event) {
            case WITHDRAW -> this == ACTIVE ? WITHDRAWING : this;
            case EXPIRE -> this == ACTIVE ? EXPIRING : this;
            case REJECT -> isExpired() ? EXPIRED : ENDED;
            case SETTLE ->
                switch (this) {
                    case WITHDRAWING -> ENDED;
                    case EXPIRING -> EXPIRED;
                    case ACTIVE, EXPIRED, ENDED -> this;
                };
            case FORGET ->
                switch (this) {
                    case EXPIRING -> WITHDRAWING;
                    case EXPIRED -> ENDED;
                    case ACTIVE, WITHDRAWING, ENDED -> this;
                };
        };
    }

    boolean expectsRequests() {
        return this == ACTIVE || this == WITHDRAWING || this == EXPIRING;
    }

    boolean isExpired() {
        return this == EXPIRING || this == EXPIRED;
    }
}
