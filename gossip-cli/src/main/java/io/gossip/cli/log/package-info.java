/* SPDX-License-Identifier: Apache-2.0 */
/** The program's logging configuration: text or JSON lines on standard error. */
@NullMarked
package io.gossip.cli.log;

import org.jspecify.annotations.NullMarked;
