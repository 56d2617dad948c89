/* SPDX-License-Identifier: Apache-2.0 */
/** The files of a data directory, on any disk. */
@NullMarked
package io.gossip.persistence.internal;

import org.jspecify.annotations.NullMarked;
