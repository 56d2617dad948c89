/* SPDX-License-Identifier: Apache-2.0 */
/** The phi accrual failure detector. It reads no clock; callers pass the time in nanoseconds. */
@NullMarked
package io.gossip.core.internal.detection;

import org.jspecify.annotations.NullMarked;
