/* SPDX-License-Identifier: Apache-2.0 */
import com.example.Shop;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.RequestOptions;
import java.util.UUID;

/** For testing/deployment/prometheus: the example, sessions that fill the eventually consistent maps, and calls that fail. */
public class FullShop extends Shop {
    private HttpClient absent;

    @Override
    public Future<?> start() {
        vertx.setPeriodic(500, timer -> vertx.sharedData()
                .getAsyncMap("vertx-web.sessions")
                .compose(sessions -> sessions.put(UUID.randomUUID().toString(), Buffer.buffer(new byte[50_000])))
                .onFailure(full -> System.out.println(full.getMessage())));
        absent = ServiceRegistry.create(vertx).balancedClient("absent");
        vertx.setPeriodic(500, timer -> absent.request(new RequestOptions().setURI("/").setTimeout(200)));
        return vertx.deployVerticle(new GossipVerticle()).compose(deployed -> super.start());
    }
}
