/* SPDX-License-Identifier: Apache-2.0 */
/**
 * TLS between members that share a secret, for life line, consensus, messages and event bus alike: certificates that each issues
 * itself, and what guards a connection with them. Knows nothing of what is said. For the modules of gossip.
 */
@NullMarked
package io.gossip.transport.tls;

import org.jspecify.annotations.NullMarked;
