/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Fast crash detection with TCP liveness connections, like FD_SOCK of JGroups. The settings call this feature the
 * <em>life line</em>.
 */
@NullMarked
package io.gossip.transport.internal.liveness;

import org.jspecify.annotations.NullMarked;
