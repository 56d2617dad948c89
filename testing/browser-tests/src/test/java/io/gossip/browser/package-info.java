/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of the dashboard in a real browser, against real members. */
@NullMarked
package io.gossip.browser;

import org.jspecify.annotations.NullMarked;
