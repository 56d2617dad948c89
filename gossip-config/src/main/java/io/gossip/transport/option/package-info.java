/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Settings, each said once: from one row of a table follow checks, JSON, comparison, live changes, flags, schema and the
 * documents. For the modules of gossip; programs use the options classes that stand on it.
 */
@NullMarked
package io.gossip.transport.option;

import org.jspecify.annotations.NullMarked;
