/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.lifecycle;

/** A state machine's answer to a member that wants to complete its join or its leave. */
public sealed interface Answer {
    Answer PROCEED = new Proceed();

    /**
     * The member must ask again later.
     *
     * @param reason what it waits for, in words for an operator
     */
    record Wait(String reason) implements Answer {}

    /** The member may go on. */
    record Proceed() implements Answer {}

    /**
     * Further waiting is pointless.
     *
     * @param reason what is missing and what to do about it, in words for an operator
     */
    record Fail(String reason) implements Answer {}
}
