/* SPDX-License-Identifier: Apache-2.0 */
import io.vertx.core.spi.JsonFactory;
import io.vertx.core.spi.json.JsonCodec;

public class Jackson3Factory implements JsonFactory {
    @Override
    public JsonCodec codec() {
        return new io.vertx.core.json.jackson.v3.DatabindCodec();
    }
}
