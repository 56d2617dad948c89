/* SPDX-License-Identifier: Apache-2.0 */
/** Tests with a real HTTP client, mostly against a scripted node. */
@NullMarked
package io.gossip.web;

import org.jspecify.annotations.NullMarked;
