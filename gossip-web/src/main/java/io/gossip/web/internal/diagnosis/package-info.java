/* SPDX-License-Identifier: Apache-2.0 */
/** The rules that turn what a member knows into the findings of the dashboard and the doctor. They are pure functions. */
@NullMarked
package io.gossip.web.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
