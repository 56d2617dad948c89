/* SPDX-License-Identifier: Apache-2.0 */
/** Internal: how records, identities and numbers are written in JSON, and read. */
@NullMarked
package io.gossip.eventbus.internal.json;

import org.jspecify.annotations.NullMarked;
