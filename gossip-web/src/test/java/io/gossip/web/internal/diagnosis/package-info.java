/* SPDX-License-Identifier: Apache-2.0 */
@NullMarked
package io.gossip.web.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
