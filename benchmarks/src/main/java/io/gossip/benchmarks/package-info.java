/* SPDX-License-Identifier: Apache-2.0 */
/** JMH benchmarks of the hot paths, and small measurement programs. They assert nothing about time. */
@NullMarked
package io.gossip.benchmarks;

import org.jspecify.annotations.NullMarked;
