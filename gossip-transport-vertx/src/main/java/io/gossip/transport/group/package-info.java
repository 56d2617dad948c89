/* SPDX-License-Identifier: Apache-2.0 */
/** What operators see of consistent data, and do to it, without depending on the module that keeps it. */
@NullMarked
package io.gossip.transport.group;

import org.jspecify.annotations.NullMarked;
