/* SPDX-License-Identifier: Apache-2.0 */
@NullMarked
package io.gossip.transport.internal.hostlookup;

import org.jspecify.annotations.NullMarked;
