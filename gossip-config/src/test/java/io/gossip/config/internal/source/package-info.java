/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of settings from the environment, and of the precedence of sources. */
@NullMarked
package io.gossip.config.internal.source;

import org.jspecify.annotations.NullMarked;
