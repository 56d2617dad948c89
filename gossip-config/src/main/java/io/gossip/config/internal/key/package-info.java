/* SPDX-License-Identifier: Apache-2.0 */
/** Configuration keys: the rows of option tables that users can set by flag, environment variable or file. */
@NullMarked
package io.gossip.config.internal.key;

import org.jspecify.annotations.NullMarked;
