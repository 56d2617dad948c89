/* SPDX-License-Identifier: Apache-2.0 */
/** The commands that run members in this process, with their signal handling and configuration reloading. */
@NullMarked
package io.gossip.cli.node;

import org.jspecify.annotations.NullMarked;
