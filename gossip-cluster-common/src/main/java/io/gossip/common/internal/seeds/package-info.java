/* SPDX-License-Identifier: Apache-2.0 */
/** Asks the seed nodes for members while this member joins or leaves. Not part of the API. */
@NullMarked
package io.gossip.common.internal.seeds;

import org.jspecify.annotations.NullMarked;
