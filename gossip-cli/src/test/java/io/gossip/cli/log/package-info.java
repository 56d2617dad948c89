/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of the logging configuration. */
@NullMarked
package io.gossip.cli.log;

import org.jspecify.annotations.NullMarked;
