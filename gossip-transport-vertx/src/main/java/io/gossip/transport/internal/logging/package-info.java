/* SPDX-License-Identifier: Apache-2.0 */
/** How failures and the words of strangers read in the log, and how often. Internal. */
@NullMarked
package io.gossip.transport.internal.logging;

import org.jspecify.annotations.NullMarked;
