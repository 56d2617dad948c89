/* SPDX-License-Identifier: Apache-2.0 */
@NullMarked
package io.gossip.web.internal.monitoring;

import org.jspecify.annotations.NullMarked;
