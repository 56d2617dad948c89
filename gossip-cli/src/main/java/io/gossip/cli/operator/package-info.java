/* SPDX-License-Identifier: Apache-2.0 */
/** The operator commands, most of which call a running member's HTTP API and print the response. */
@NullMarked
package io.gossip.cli.operator;

import org.jspecify.annotations.NullMarked;
