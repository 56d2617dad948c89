/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

/** The JUnit 4 counterpart of {@code @Tag("slow")}, for the test suites that Vert.x provides. */
public interface SlowSuite {}
