/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Option tables, which define each setting of this library once.
 *
 * <p>The types in this package are not meant for applications. They are public because the modules of this library share them and because
 * released signatures mention them. Applications use the options classes, such as {@code GossipNodeOptions}.
 */
@NullMarked
package io.gossip.transport.option;

import org.jspecify.annotations.NullMarked;
