/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of the configuration file parsers. */
@NullMarked
package io.gossip.config.internal.fileparser;

import org.jspecify.annotations.NullMarked;
