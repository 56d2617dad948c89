/* SPDX-License-Identifier: Apache-2.0 */
/** Persistence of a member's state in a data directory, as a crash-safe text log with a checksum on each line. */
@NullMarked
package io.gossip.persistence;

import org.jspecify.annotations.NullMarked;
