/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of the HTTP client. */
@NullMarked
package io.gossip.cli.client;

import org.jspecify.annotations.NullMarked;
