/* SPDX-License-Identifier: Apache-2.0 */
/** Reads and watches the small files that hold settings, tokens and secrets. */
@NullMarked
package io.gossip.config.internal.file;

import org.jspecify.annotations.NullMarked;
