/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import java.lang.reflect.Field;

/** Gives access to the private fields of Vert.x's clustered event bus and of its connections. */
final class EventBusPrivateFieldAccessor {
    /** The JVM option that allows this access on the module path. */
    static final String ADD_OPENS = "--add-opens io.vertx.core/io.vertx.core.eventbus.impl.clustered=io.gossip.cluster";

    private EventBusPrivateFieldAccessor() {}

    /**
     * Returns an accessible field that the class of an object declares.
     *
     * @throws NoSuchFieldException if this version of Vert.x has no such field
     * @throws java.lang.reflect.InaccessibleObjectException on the module path, without {@link #ADD_OPENS}
     */
    static Field find(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
