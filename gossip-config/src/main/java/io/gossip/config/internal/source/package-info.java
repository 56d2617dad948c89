/* SPDX-License-Identifier: Apache-2.0 */
/** Validates the settings from flags, the environment and files, and layers these sources by precedence. */
@NullMarked
package io.gossip.config.internal.source;

import org.jspecify.annotations.NullMarked;
