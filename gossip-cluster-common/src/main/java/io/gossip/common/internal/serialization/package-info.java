/* SPDX-License-Identifier: Apache-2.0 */
/** Serialization of the keys and values of shared maps. */
@NullMarked
package io.gossip.common.internal.serialization;

import org.jspecify.annotations.NullMarked;
