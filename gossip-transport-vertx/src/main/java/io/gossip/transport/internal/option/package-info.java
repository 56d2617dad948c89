/* SPDX-License-Identifier: Apache-2.0 */
/** The tables that define the settings, and the reading of an application's settings. */
@NullMarked
package io.gossip.transport.internal.option;

import org.jspecify.annotations.NullMarked;
