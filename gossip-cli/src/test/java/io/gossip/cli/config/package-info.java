/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of the program's flags, their validation and the generated documents. */
@NullMarked
package io.gossip.cli.config;

import org.jspecify.annotations.NullMarked;
