/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

/**
 * The effect of an accepted local write on its key, and the key's version.
 *
 * @param outcome the effect on the key
 * @param version the key's version after the write, unsigned, or 0 if the key is absent
 */
public record WriteResult(Outcome outcome, long version) {
    /** The effect of a write on its key. */
    public enum Outcome {
        /** The key was not visible before, and now has a new version. */
        CREATED,
        /** The key was visible and has a new version. This includes deleting it and making it expire. */
        UPDATED,
        /** The write changed nothing. */
        UNCHANGED,
        /** There was no such key to delete or touch. */
        ABSENT
    }
}
