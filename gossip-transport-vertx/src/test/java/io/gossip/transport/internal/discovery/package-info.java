/* SPDX-License-Identifier: Apache-2.0 */
@NullMarked
package io.gossip.transport.internal.discovery;

import org.jspecify.annotations.NullMarked;
