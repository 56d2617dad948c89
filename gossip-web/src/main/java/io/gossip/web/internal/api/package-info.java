/* SPDX-License-Identifier: Apache-2.0 */
/**
 * What can be read and written: {@code /}, {@code /members}, {@code /set_kv}, {@code /update_service} and the resources under
 * {@code /api/v1}, apart from events and the comparison with other members.
 *
 * <p>Internal: not part of the API, whatever is public in it.
 */
@NullMarked
package io.gossip.web.internal.api;

import org.jspecify.annotations.NullMarked;
