/* SPDX-License-Identifier: Apache-2.0 */
/** Reads settings from files and the environment, validates them, and layers the sources by precedence. */
@NullMarked
package io.gossip.config.internal.source;

import org.jspecify.annotations.NullMarked;
