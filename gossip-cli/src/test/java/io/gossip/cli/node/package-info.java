/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of starting, reloading and stopping members in a process. */
@NullMarked
package io.gossip.cli.node;

import org.jspecify.annotations.NullMarked;
