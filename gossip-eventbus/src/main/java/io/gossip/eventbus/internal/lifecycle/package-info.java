/* SPDX-License-Identifier: Apache-2.0 */
/** The startup, readiness and live reconfiguration of an embedded member. */
@NullMarked
package io.gossip.eventbus.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
