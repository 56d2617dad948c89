/* SPDX-License-Identifier: Apache-2.0 */
/** Health checks, metrics, and the advertisement of the HTTP address to other members. */
@NullMarked
package io.gossip.web.internal.monitoring;

import org.jspecify.annotations.NullMarked;
