/* SPDX-License-Identifier: Apache-2.0 */
/** The member table, in which the parts of a node look up who is live, who has ended, and what each member announces. */
@NullMarked
package io.gossip.core.internal.table;

import org.jspecify.annotations.NullMarked;
