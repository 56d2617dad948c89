/* SPDX-License-Identifier: Apache-2.0 */
/** The settings of signed state: whose signatures count, and in which form. Knows no member and no state. */
@NullMarked
package io.gossip.core.signature;

import org.jspecify.annotations.NullMarked;
