/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.extension;

/** Carries the timeline as a suppressed exception, which every test report prints once and only for a failed test. */
final class ClusterTimeline extends RuntimeException {
    private static final long serialVersionUID = 1;

    ClusterTimeline(String text) {
        super(text, null, false, false);
    }
}
