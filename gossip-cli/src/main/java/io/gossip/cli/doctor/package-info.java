/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The diagnostics behind {@code gossip doctor}: probes that collect evidence, and checks that turn it into findings.
 */
@NullMarked
package io.gossip.cli.doctor;

import org.jspecify.annotations.NullMarked;
