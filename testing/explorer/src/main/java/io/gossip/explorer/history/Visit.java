/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One request of a browser, which loads its session from the session store, works for a while, and flushes it. */
public final class Visit {
    /** What the request does to the session. */
    public enum Purpose {
        LOG_IN,
        READ,
        /** Stores its mark in an attribute of its own. */
        ADD,
        /** Appends its mark to an attribute that one other request of the page changes too. */
        APPEND,
        LOG_OUT,
        REGENERATE;

        public boolean ends() {
            return this == LOG_OUT || this == REGENERATE;
        }
    }

    public final Purpose purpose;
    public final Life life;

    /** The number of the session id. */
    public final int session;

    public final boolean isConsistent;

    /** A text that no other request writes. */
    public final String mark;

    public final double invoked;
    public double loaded = History.NEVER;

    /** The marks in the session that it loaded; null if it found none. */
    public @Nullable Set<String> found;

    public double flushing = History.NEVER;

    /** When its flush succeeded. */
    public double confirmed = History.NEVER;

    /** When the store refused the flush, because of another request or because the session had expired. */
    public double refused = History.NEVER;

    /** The timeout of its session, if that is short enough to matter. */
    public double timeoutMillis = History.NEVER;

    public Visit(Purpose purpose, Life life, int session, boolean isConsistent, String mark, double invoked) {
        this.purpose = purpose;
        this.life = life;
        this.session = session;
        this.isConsistent = isConsistent;
        this.mark = mark;
        this.invoked = invoked;
    }

    @Override
    public String toString() {
        return purpose + " " + mark + " of " + (isConsistent ? "consistent " : "") + "session " + session + " at "
                + life
                + ", invoked at " + History.format(invoked) + ", found " + found
                + (confirmed == History.NEVER ? "" : ", confirmed at " + History.format(confirmed));
    }
}
