/* SPDX-License-Identifier: Apache-2.0 */
/** Service discovery: the offers of the local member, and its latest index of providers. */
@NullMarked
package io.gossip.eventbus.internal.discovery;

import org.jspecify.annotations.NullMarked;
