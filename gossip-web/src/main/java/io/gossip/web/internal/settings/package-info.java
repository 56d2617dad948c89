/* SPDX-License-Identifier: Apache-2.0 */
/** The HTTP settings that the program and applications share, and the token files that they name. */
@NullMarked
package io.gossip.web.internal.settings;

import org.jspecify.annotations.NullMarked;
