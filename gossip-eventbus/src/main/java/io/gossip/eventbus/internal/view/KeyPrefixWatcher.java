/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.KeyEvent;
import io.gossip.eventbus.KeysPublication;
import io.vertx.core.Handler;

/** Passes the changes to keys with a prefix to one handler. */
final class KeyPrefixWatcher implements Handler<KeysPublication> {
    private final String prefix;
    private final Handler<? super KeyEvent> handler;
    private final SafeHandlerInvoker invoker;
    private final boolean reserved;
    private volatile boolean open = true;

    KeyPrefixWatcher(String prefix, Handler<? super KeyEvent> handler, SafeHandlerInvoker invoker) {
        this.prefix = prefix;
        this.handler = handler;
        this.invoker = invoker;
        reserved = ReservedKeys.isReserved(prefix);
    }

    @Override
    public void handle(KeysPublication publication) {
        for (KeyChange change : publication.changes()) {
            if (open && matches(change.key())) {
                invoker.call(
                        handler,
                        new KeyEvent(
                                publication.node(),
                                change.key().substring(prefix.length()),
                                change.value(),
                                change.version(),
                                change.kind()));
            }
        }
    }

    void close() {
        open = false;
    }

    private boolean matches(String key) {
        return key.startsWith(prefix) && (reserved || !ReservedKeys.isReserved(key));
    }
}
