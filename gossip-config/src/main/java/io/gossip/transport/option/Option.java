/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.option;

import org.jspecify.annotations.Nullable;

/**
 * One setting.
 *
 * <p><b>Threads:</b> immutable.
 *
 * @param <T> type of its value
 * @param name its name in JSON, by which complaints call it, too
 * @param form which values it may have
 * @param byDefault its value unless set; null if that depends, and {@code says} tells on what
 * @param isLive whether a running member takes over a change
 * @param says what it is, a phrase for help and documents
 */
public record Option<T>(String name, Form<T> form, @Nullable T byDefault, boolean isLive, String says) {}
