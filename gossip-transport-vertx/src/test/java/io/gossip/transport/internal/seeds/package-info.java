/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of seed discovery. */
@NullMarked
package io.gossip.transport.internal.seeds;

import org.jspecify.annotations.NullMarked;
