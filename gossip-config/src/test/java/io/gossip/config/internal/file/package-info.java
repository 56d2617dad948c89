/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of file watching. */
@NullMarked
package io.gossip.config.internal.file;

import org.jspecify.annotations.NullMarked;
