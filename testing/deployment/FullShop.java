/* SPDX-License-Identifier: Apache-2.0 */
import com.example.Shop;
import io.vertx.core.Future;
import java.util.UUID;

/** For testing/deployment/prometheus: the example, and sessions that fill the eventually consistent maps. */
public class FullShop extends Shop {
    @Override
    public Future<?> start() {
        vertx.setPeriodic(500, timer -> vertx.sharedData()
                .getAsyncMap("vertx-web.sessions")
                .compose(sessions -> sessions.put(UUID.randomUUID().toString(), new byte[50_000]))
                .onFailure(full -> System.out.println(full.getMessage())));
        return super.start();
    }
}
