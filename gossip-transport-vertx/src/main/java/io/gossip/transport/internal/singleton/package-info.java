/* SPDX-License-Identifier: Apache-2.0 */
/** The reserved keys in which members announce their cluster singletons. */
@NullMarked
package io.gossip.transport.internal.singleton;

import org.jspecify.annotations.NullMarked;
