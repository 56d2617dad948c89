/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.module;

/**
 * A service whose only purpose is to make the JVM resolve an optional module of this library.
 *
 * <p>{@code requires static} does not resolve a module, but providing a service does. So adding the jar is enough on the
 * module path, as it is on the class path. No code loads the service.
 */
public interface ModuleResolutionTrigger {}
