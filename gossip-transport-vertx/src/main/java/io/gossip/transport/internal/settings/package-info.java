/* SPDX-License-Identifier: Apache-2.0 */
/** Settings that a node takes from its process: system properties, environment variables and a file. */
@NullMarked
package io.gossip.transport.internal.settings;

import org.jspecify.annotations.NullMarked;
