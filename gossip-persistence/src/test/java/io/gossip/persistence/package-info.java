/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of crash recovery, damaged logs and restarts. */
@NullMarked
package io.gossip.persistence;

import org.jspecify.annotations.NullMarked;
