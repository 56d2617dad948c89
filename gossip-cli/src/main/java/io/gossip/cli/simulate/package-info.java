/* SPDX-License-Identifier: Apache-2.0 */
/** Implements {@code gossip simulate}, which runs clusters in virtual time. */
@NullMarked
package io.gossip.cli.simulate;

import org.jspecify.annotations.NullMarked;
