/* SPDX-License-Identifier: Apache-2.0 */
package portfolio;

import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import io.vertx.serviceproxy.ServiceBinder;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A member with two instances of the service, which print what they receive. Their check fails while the file in the argument exists. Every
 * eleventh order takes a second, so some are open at each SIGTERM.
 */
public class Provider extends VerticleBase implements Portfolio {
    private static final AtomicInteger INSTANCES = new AtomicInteger();

    private final int instance = INSTANCES.incrementAndGet();
    private final String faultFile;

    private Provider(String faultFile) {
        this.faultFile = faultFile;
    }

    public static void main(String[] arguments) {
        Member.start().deployVerticle(() -> new Provider(arguments[0]), new DeploymentOptions().setInstances(2)).await();
        System.out.println("deployed");
    }

    @Override
    public Future<?> start() {
        Portfolio implementation = this;
        MessageConsumer<JsonObject> consumer =
                new ServiceBinder(vertx).setAddress("service.portfolio").register(Portfolio.class, implementation);
        return ServiceRegistry.create(vertx).offer("portfolio", consumer, new OfferOptions().setCheck(this::isHealthy));
    }

    private Future<Boolean> isHealthy() {
        return vertx.fileSystem().exists(faultFile).map(exists -> !exists);
    }

    @Override
    public Future<Integer> buy(int order) {
        System.out.println("order " + order);
        return vertx.timer(order % 11 == 0 ? 1_000 : 20).map(order);
    }

    @Override
    public void quote(int price) {
        System.out.println("price " + price + " " + instance);
    }
}
