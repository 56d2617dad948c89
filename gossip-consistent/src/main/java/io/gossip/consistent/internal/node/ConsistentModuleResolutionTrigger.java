/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import io.gossip.common.internal.module.ModuleResolutionTrigger;

/** Makes this module available to the cluster manager whenever it is on the module path. */
public final class ConsistentModuleResolutionTrigger implements ModuleResolutionTrigger {}
