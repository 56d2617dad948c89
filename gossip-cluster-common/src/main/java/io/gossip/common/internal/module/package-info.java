/* SPDX-License-Identifier: Apache-2.0 */
/** Resolution of optional modules on the module path. */
@NullMarked
package io.gossip.common.internal.module;

import org.jspecify.annotations.NullMarked;
