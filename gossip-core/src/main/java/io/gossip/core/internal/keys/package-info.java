/* SPDX-License-Identifier: Apache-2.0 */
/** The keys that the library reserves for itself. */
@NullMarked
package io.gossip.core.internal.keys;

import org.jspecify.annotations.NullMarked;
