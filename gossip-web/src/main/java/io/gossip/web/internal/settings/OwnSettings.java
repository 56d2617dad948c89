/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.settings;

/** Marks a web verticle that has settings of its own, so that keys such as {@code tls-cert} are meant for another server. */
public interface OwnSettings {}
