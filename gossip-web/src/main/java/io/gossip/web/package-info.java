/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The HTTP interface of a cluster member: its verticle, its options, and a server that combines it with a member. It
 * reads only through the cluster view and writes only through the gossip service, so it depends on neither the engine
 * nor the socket.
 */
@NullMarked
package io.gossip.web;

import org.jspecify.annotations.NullMarked;
