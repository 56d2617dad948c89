/* SPDX-License-Identifier: Apache-2.0 */
package portfolio;

import io.vertx.codegen.annotations.ProxyGen;
import io.vertx.core.Future;

/** A service on the event bus. */
@ProxyGen
public interface Portfolio {
    /** Takes an order, and returns its number. */
    Future<Integer> buy(int order);

    /** Takes a price, which is published to all instances. */
    void quote(int price);
}
