/* SPDX-License-Identifier: Apache-2.0 */
/**
 * What members of a group say to one another, and its bytes. What a stranger's bytes may do here is nothing but be refused. For
 * the modules of gossip.
 */
@NullMarked
package io.gossip.consistent.internal.message;

import org.jspecify.annotations.NullMarked;
