/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Protection of the HTTP interface: bearer tokens, CORS, CSRF and host checks, connection limits and TLS certificate
 * reloading.
 */
@NullMarked
package io.gossip.web.internal.security;

import org.jspecify.annotations.NullMarked;
