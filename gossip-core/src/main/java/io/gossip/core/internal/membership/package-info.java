/* SPDX-License-Identifier: Apache-2.0 */
/** The member list and the lifecycle of members: joined, live, dead, left, retired and removed. */
@NullMarked
package io.gossip.core.internal.membership;

import org.jspecify.annotations.NullMarked;
