/* SPDX-License-Identifier: Apache-2.0 */
/** What a node remembers across restarts, and how it comes to the store and back. Internal. */
@NullMarked
package io.gossip.transport.internal.persistence;

import org.jspecify.annotations.NullMarked;
