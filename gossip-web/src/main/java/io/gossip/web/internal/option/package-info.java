/* SPDX-License-Identifier: Apache-2.0 */
/** The tables that define the options of the HTTP API. */
@NullMarked
package io.gossip.web.internal.option;

import org.jspecify.annotations.NullMarked;
