/* SPDX-License-Identifier: Apache-2.0 */
@NullMarked
package io.gossip.transport.internal.socket;

import org.jspecify.annotations.NullMarked;
