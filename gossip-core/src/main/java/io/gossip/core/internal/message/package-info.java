/* SPDX-License-Identifier: Apache-2.0 */
/** The four messages of the gossip protocol as values, independent of their encoding. */
@NullMarked
package io.gossip.core.internal.message;

import org.jspecify.annotations.NullMarked;
