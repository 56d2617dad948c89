/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The phi accrual failure detector, its settings and its modes. It reads no clock; callers pass the time in
 * nanoseconds.
 */
@NullMarked
package io.gossip.core.detection;

import org.jspecify.annotations.NullMarked;
