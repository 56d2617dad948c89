/* SPDX-License-Identifier: Apache-2.0 */
/** Service discovery: the index of providers, and the offers of the local member. */
@NullMarked
package io.gossip.eventbus.internal.discovery;

import org.jspecify.annotations.NullMarked;
