/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of the operator commands. */
@NullMarked
package io.gossip.cli.operator;

import org.jspecify.annotations.NullMarked;
