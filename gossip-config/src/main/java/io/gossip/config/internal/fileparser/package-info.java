/* SPDX-License-Identifier: Apache-2.0 */
/** Parsers for configuration files in YAML, JSON and properties format. */
@NullMarked
package io.gossip.config.internal.fileparser;

import org.jspecify.annotations.NullMarked;
