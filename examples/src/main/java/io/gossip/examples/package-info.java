/* SPDX-License-Identifier: Apache-2.0 */
/** Small, complete example programs. */
@NullMarked
package io.gossip.examples;

import org.jspecify.annotations.NullMarked;
