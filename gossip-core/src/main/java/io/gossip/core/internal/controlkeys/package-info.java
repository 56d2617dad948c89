/* SPDX-License-Identifier: Apache-2.0 */
/** The distinction between control keys and application data, which the state limit treats differently. */
@NullMarked
package io.gossip.core.internal.controlkeys;

import org.jspecify.annotations.NullMarked;
