/* SPDX-License-Identifier: Apache-2.0 */
/** The Java agent of cluster tests, which observes failures and redirects the system clock where Vert.x has no extension point. */
@NullMarked
package io.gossip.junit.internal.agent;

import org.jspecify.annotations.NullMarked;
