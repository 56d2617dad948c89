/* SPDX-License-Identifier: Apache-2.0 */
/** Internal: how a member answers calls, and the requests in JSON that stand for them. */
@NullMarked
package io.gossip.eventbus.internal.service;

import org.jspecify.annotations.NullMarked;
