/* SPDX-License-Identifier: Apache-2.0 */
/** Files of settings, in YAML, JSON or properties: what they set and what is wrong with them, with line and advice. */
@NullMarked
package io.gossip.config.internal.source;

import org.jspecify.annotations.NullMarked;
