/* SPDX-License-Identifier: Apache-2.0 */

import io.gossip.eventbus.GossipHealthCheck;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.web.GossipWebVerticle;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.vertx.config.ConfigRetriever;
import io.vertx.config.ConfigRetrieverOptions;
import io.vertx.config.ConfigStoreOptions;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.healthchecks.HealthCheckHandler;
import io.vertx.launcher.application.VertxApplication;
import io.vertx.launcher.application.VertxApplicationHooks;
import io.vertx.tracing.opentelemetry.OpenTelemetryTracingFactory;
import java.io.FileNotFoundException;
import java.io.PrintStream;
import java.util.logging.LogManager;

/** The application of the script {@code guest}. It runs in a directory with {@code orders.yaml}, and lists its spans in {@code spans}. */
public class Guest extends VerticleBase {
    public static void main(String[] arguments) throws FileNotFoundException {
        OpenTelemetrySdk telemetry = OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder()
                        .addSpanProcessor(new SpanList(new PrintStream("spans")))
                        .build())
                .build();
        new VertxApplication(arguments, new VertxApplicationHooks() {
                    @Override
                    public VertxBuilder createVertxBuilder(VertxOptions options) {
                        return Vertx.builder().with(options).withTracer(new OpenTelemetryTracingFactory(telemetry));
                    }
                })
                .launch();
    }

    @Override
    public Future<?> start() {
        ConfigRetrieverOptions stores = new ConfigRetrieverOptions()
                .setScanPeriod(0)
                .addStore(new ConfigStoreOptions().setType("file").setFormat("yaml").setConfig(JsonObject.of("path", "orders.yaml")))
                .addStore(new ConfigStoreOptions().setType("json").setConfig(config()))
                .addStore(new ConfigStoreOptions().setType("env"));
        return ConfigRetriever.create(vertx, stores).getConfig().compose(config -> {
            DeploymentOptions shared = new DeploymentOptions().setConfig(config);
            return vertx.deployVerticle(new GossipWebVerticle(), shared)
                    .compose(id -> vertx.deployVerticle(new GossipVerticle(), shared))
                    .compose(id -> vertx.deployVerticle(new Orders(), shared));
        });
    }

    private static class Orders extends VerticleBase {
        @Override
        public Future<?> start() {
            HealthChecks checks = HealthChecks.create(vertx).register("gossip", GossipHealthCheck.createProcedure(vertx));
            Router router = Router.router(vertx);
            router.get("/orders").handler(request -> request.end("none"));
            router.get("/health").handler(HealthCheckHandler.createWithHealthChecks(checks));
            return vertx.createHttpServer()
                    .requestHandler(router)
                    .listen(config().getInteger("port"), config().getString("host"))
                    .compose(server -> ServiceRegistry.create(vertx).offer("orders", server));
        }

        @Override
        public Future<?> stop() {
            return vertx.timer(500)
                    .compose(worked -> GossipService.create(vertx, "gossip").set("orders", "closed"))
                    .onSuccess(written -> System.out.println("wrote the last key"));
        }
    }

    /** Keeps logging after SIGTERM, at which the JDK's own manager closes its handlers. */
    public static class LastingLog extends LogManager {
        @Override
        public void reset() {}
    }

    /** Writes a span when it starts, so that it is listed before its request is answered. */
    private record SpanList(PrintStream file) implements SpanProcessor {
        @Override
        public void onStart(Context parent, ReadWriteSpan span) {
            file.println(span.getKind() + " " + span.getName());
        }

        @Override
        public boolean isStartRequired() {
            return true;
        }

        @Override
        public void onEnd(ReadableSpan span) {}

        @Override
        public boolean isEndRequired() {
            return false;
        }
    }
}
