/* SPDX-License-Identifier: Apache-2.0 */
/** The settings and the modes of the failure detector. */
@NullMarked
package io.gossip.core.detection;

import org.jspecify.annotations.NullMarked;
