/* SPDX-License-Identifier: Apache-2.0 */
@NullMarked
package io.gossip.config.internal.source;

import org.jspecify.annotations.NullMarked;
