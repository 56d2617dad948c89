/* SPDX-License-Identifier: Apache-2.0 */
package portfolio;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.serviceproxy.ServiceProxyBuilder;

/**
 * A member that sends 200 numbered orders a second through the generated proxy, and publishes 50 numbered prices. It never repeats one.
 * On port 8080, {@code /start} and {@code /stop} control the load, and every path returns the numbers of orders, prices, replies and failures.
 */
public class Caller extends VerticleBase {
    private boolean isLoading;
    private int orders;
    private int prices;
    private int replies;
    private int failures;

    public static void main(String[] arguments) {
        Member.start().deployVerticle(new Caller()).await();
        System.out.println("deployed");
    }

    @Override
    public Future<?> start() {
        Portfolio portfolio = new ServiceProxyBuilder(vertx).setAddress("service.portfolio").build(Portfolio.class);
        vertx.setPeriodic(5, tick -> {
            if (isLoading) {
                load(portfolio);
            }
        });
        return vertx.createHttpServer()
                .requestHandler(request -> {
                    isLoading = request.path().equals("/start") || (isLoading && !request.path().equals("/stop"));
                    request.response().end(orders + " " + prices + " " + replies + " " + failures + "\n");
                })
                .listen(8080, "127.0.0.1");
    }

    private void load(Portfolio portfolio) {
        int order = ++orders;
        portfolio.buy(order).expecting(reply -> reply == order).onComplete(reply -> replies++, failure -> {
            failures++;
            System.out.println("order " + order + " failed: " + failure);
        });
        if (order % 4 == 0) {
            vertx.eventBus().publish("service.portfolio", JsonObject.of("price", ++prices), new DeliveryOptions().addHeader("action", "quote"));
        }
    }
}
