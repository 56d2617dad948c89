/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Black-box tests of web sessions in clusters of real JVM processes with default settings.
 *
 * <p>The test keeps a model of all writes ({@code SessionModel}) and compares it with what the members read. The profile {@code all-tests}
 * runs the short forms that need only the loopback. {@code testing/system/sessions} runs the others, and the long forms.
 */
@NullMarked
package io.gossip.cluster.sessions;

import org.jspecify.annotations.NullMarked;
