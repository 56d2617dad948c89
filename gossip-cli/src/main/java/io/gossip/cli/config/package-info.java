/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The program's configuration, from its flags, environment and file to the validated settings of a member. The flags, the schema and the
 * manual's list of keys are all generated from the option tables, which {@link io.gossip.transport.internal.option.Settings} combines.
 */
@NullMarked
package io.gossip.cli.config;

import org.jspecify.annotations.NullMarked;
