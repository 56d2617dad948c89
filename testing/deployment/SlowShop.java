/* SPDX-License-Identifier: Apache-2.0 */
import com.example.Shop;
import io.vertx.core.Future;

/** For testing/deployment/kubernetes: the example, with a start that takes longer than the launcher's default limit. */
public class SlowShop extends Shop {
    @Override
    public Future<?> start() {
        return vertx.timer(125_000).compose(elapsed -> {
            System.out.println("warmed up");
            return super.start();
        });
    }
}
