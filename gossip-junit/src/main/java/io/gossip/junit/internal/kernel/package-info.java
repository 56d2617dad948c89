/* SPDX-License-Identifier: Apache-2.0 */
/** Virtual time, machines and their network: what the hardware and the operating system provide. It knows neither Netty nor Vert.x. */
@NullMarked
package io.gossip.junit.internal.kernel;

import org.jspecify.annotations.NullMarked;
