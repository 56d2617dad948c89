/* SPDX-License-Identifier: Apache-2.0 */
/** The client for a member's HTTP API, with its connection options and error messages. */
@NullMarked
package io.gossip.cli.client;

import org.jspecify.annotations.NullMarked;
