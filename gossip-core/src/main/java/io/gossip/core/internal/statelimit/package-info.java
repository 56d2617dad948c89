/* SPDX-License-Identifier: Apache-2.0 */
/** The state limit: evicts dead members, reserves capacity for control keys, and reads ahead of rejected data. */
@NullMarked
package io.gossip.core.internal.statelimit;

import org.jspecify.annotations.NullMarked;
