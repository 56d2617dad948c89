/* SPDX-License-Identifier: Apache-2.0 */
/** The library's loggers, and rate limiting for log lines. */
@NullMarked
package io.gossip.transport.internal.logging;

import org.jspecify.annotations.NullMarked;
