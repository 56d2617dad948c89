/* SPDX-License-Identifier: Apache-2.0 */
/** Reads the options of an embedded node from system properties, environment variables and a configuration file. */
@NullMarked
package io.gossip.transport.internal.settings;

import org.jspecify.annotations.NullMarked;
