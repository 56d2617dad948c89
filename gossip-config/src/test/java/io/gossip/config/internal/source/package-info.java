/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of configuration files, the environment and their precedence. */
@NullMarked
package io.gossip.config.internal.source;

import org.jspecify.annotations.NullMarked;
