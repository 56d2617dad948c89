/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.testkit.RandomSeed;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.InMemoryNetwork;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends valid and invalid requests, according to the OpenAPI document, to a real node. A valid request must succeed or
 * conflict with the current state (404, 409, 412, 429). An invalid one must be rejected. Every response must match the
 * document. Values come from a pool, and the schemas decide which are valid.
 */
@Tag("slow")
class ApiFuzzTest {
    private static final int ROUNDS = 25;
    private static final List<String> POOL = List.of(
            "",
            "a",
            "0",
            "1",
            "10",
            "10000",
            "10001",
            "-1",
            "1.5",
            "true",
            "false",
            "yes",
            ".",
            "..",
            "...",
            "a/b",
            "é",
            "aé\ud83d\ude00",
            "gossip:x",
            " ",
            "%",
            "+",
            "\u0000",
            "1s",
            "5ms",
            "61s",
            "60001ms",
            "1m",
            "2m",
            "live",
            "dead",
            "left",
            "all",
            "full",
            "short",
            "change",
            "data",
            "json",
            "prometheus",
            "storage",
            "searcher",
            "api_gateway",
            "load_balancer",
            "nonsense",
            "127.0.0.1:80",
            "127.0.0.1:65536",
            "localhost:80",
            "x".repeat(1_025),
            "*",
            "\"1.2\"",
            "W/\"7-0-state\"",
            "1-2");

    private final long seed = RandomSeed.get();
    private final Random random = new Random(seed);
    private final Vertx vertx = Vertx.vertx();
    private final WebClient client = WebClient.create(vertx);
    private final GossipServer server = WebFixture.await(GossipServer.start(
            vertx,
            new GossipServerOptions(
                    new GossipOptions().setNode(new GossipNodeOptions().setNodeId("one")),
                    new GossipWebOptions().setPort(0)),
            new InMemoryNetwork(new Random(1)).transport()));
    private final ApiContract contract = new ApiContract(WebFixture.await(
                    client.get(server.httpPort(), "127.0.0.1", "/openapi.json").send())
            .bodyAsJsonObject());
    private final Map<String, Parameter> known = new HashMap<>();

    /** A parameter, with the values of the pool that can be sent in it, and those of them that its schema allows. */
    private record Parameter(String name, String in, boolean required, List<String> values, List<String> valid) {}

    /** A request under construction. */
    private static final class GeneratedRequest {
        String path = "";
        final List<String> query = new ArrayList<>();
        final List<String[]> headers = new ArrayList<>();
        String body = "";
        boolean allowed = true;
        boolean broken;
    }

    @AfterEach
    void close() {
        WebFixture.await(vertx.close());
    }

    @Test
    void acceptsValidRequestsAndRejectsInvalidOnes() {
        System.out.println("random seed " + seed);
        for (int round = 0; round < ROUNDS; round++) {
            for (ApiContract.Operation operation : operations()) {
                send(operation, generated(operation, round % 2 == 1));
            }
        }
    }

    /** Random requests meet a single wrong value only with some seeds. */
    @Test
    void agreesWithTheDocumentOnEveryValueOfEveryParameter() {
        for (ApiContract.Operation operation : operations()) {
            List<Parameter> parameters = parameters(operation);
            for (Parameter varied : parameters) {
                for (String value : varied.values()) {
                    GeneratedRequest generated = new GeneratedRequest();
                    generated.path = operation.path();
                    set(generated, varied, value);
                    parameters.stream()
                            .filter(other -> other.required() && !other.equals(varied))
                            .forEach(other -> add(generated, other, false));
                    if (operation.json().containsKey("requestBody")) {
                        addBody(generated, operation, false);
                    }
                    send(operation, generated);
                }
            }
        }
    }

    private List<ApiContract.Operation> operations() {
        return contract.operations().stream()
                .filter(operation -> !operation.path().equals("/api/v1/events")) // an endless stream
                .toList();
    }

    private List<Parameter> parameters(ApiContract.Operation operation) {
        List<Parameter> parameters = new ArrayList<>();
        JsonArray all = operation.json().getJsonArray("parameters", new JsonArray());
        for (int i = 0; i < all.size(); i++) {
            JsonObject given = all.getJsonObject(i);
            String pointer = given.containsKey("$ref")
                    ? given.getString("$ref").substring(1)
                    : operation.pointer() + "/parameters/" + i;
            parameters.add(known.computeIfAbsent(pointer, key -> parameter(contract.resolve(given), key + "/schema")));
        }
        return parameters;
    }

    private Parameter parameter(JsonObject parameter, String schema) {
        String in = parameter.getString("in");
        String kind = contract.resolve(parameter.getJsonObject("schema")).getString("type", "string");
        List<String> values = POOL.stream()
                .filter(value -> !(in.equals("path") && value.isEmpty())) // an empty segment selects the parent path
                .filter(value -> !(in.equals("header") && value.chars().anyMatch(c -> c < 0x20 || c > 0x7e)))
                .toList();
        List<String> valid = values.stream()
                .filter(value -> contract.fits(schema, json(kind, value)))
                .toList();
        return new Parameter(parameter.getString("name"), in, parameter.getBoolean("required", false), values, valid);
    }

    private void send(ApiContract.Operation operation, GeneratedRequest generated) {
        String uri = generated.path + (generated.query.isEmpty() ? "" : "?" + String.join("&", generated.query));
        HttpMethod method = operation.httpMethod();
        HttpRequest<Buffer> request =
                client.request(method, server.httpPort(), "127.0.0.1", uri).followRedirects(false);
        generated.headers.forEach(header -> request.putHeader(header[0], header[1]));
        HttpResponse<Buffer> response = contract.check(
                method,
                uri,
                WebFixture.await(
                        generated.body.isEmpty() && generated.headers.isEmpty()
                                ? request.send()
                                : request.sendBuffer(Buffer.buffer(generated.body))));
        boolean late = operation.path().startsWith("/health/") && response.statusCode() == 503; // if the machine stalls
        // No schema can express that only some service types have shards.
        boolean shardConflict =
                generated.allowed && operation.path().equals("/update_service") && response.statusCode() == 400;
        if (late || shardConflict) {
            return;
        }
        if (generated.allowed
                && method.equals(HttpMethod.POST)
                && operation.path().startsWith("/api/v1/group/backup")) {
            assertThat(response.statusCode())
                    .as("a backup without consistent data")
                    .isEqualTo(422);
        } else if (generated.allowed) {
            assertThat(response.statusCode())
                    .as(operation + " " + uri + " " + generated.body)
                    .isIn(200, 201, 204, 303, 304, 404, 409, 412, 429);
        } else if (response.statusCode() != 303) { // a redirect does not evaluate preconditions
            assertThat(response.statusCode())
                    .as(operation + " " + uri + " " + generated.body)
                    .isBetween(400, 499);
        }
    }

    private GeneratedRequest generated(ApiContract.Operation operation, boolean mayBreak) {
        GeneratedRequest generated = new GeneratedRequest();
        generated.path = operation.path();
        for (Parameter parameter : parameters(operation)) {
            add(generated, parameter, mayBreak && !generated.broken && random.nextInt(3) == 0);
        }
        if (operation.json().containsKey("requestBody")) {
            addBody(generated, operation, mayBreak && !generated.broken);
        }
        boolean strict =
                operation.path().startsWith("/api/v1") && !operation.method().equals("options");
        if (mayBreak && !generated.broken && strict) {
            generated.query.add("unknown=1");
            generated.broken = true;
            generated.allowed = false;
        }
        return generated;
    }

    private void add(GeneratedRequest generated, Parameter parameter, boolean breaks) {
        if (!parameter.required() && !breaks && random.nextBoolean()) {
            return;
        }
        List<String> choice = parameter.values().stream()
                .filter(value -> parameter.valid().contains(value) != breaks)
                .toList();
        if (choice.isEmpty() && breaks) {
            add(generated, parameter, false); // the schema allows every value
            return;
        }
        set(generated, parameter, choice.get(random.nextInt(choice.size())));
    }

    private static void set(GeneratedRequest generated, Parameter parameter, String value) {
        boolean valid = parameter.valid().contains(value);
        generated.broken |= !valid;
        generated.allowed &= valid;
        switch (parameter.in()) {
            case "path" ->
                generated.path = generated.path.replace("{" + parameter.name() + "}", ApiReadTest.encoded(value));
            case "query" -> generated.query.add(parameter.name() + "=" + ApiReadTest.encoded(value));
            default -> generated.headers.add(new String[] {parameter.name(), value});
        }
    }

    private void addBody(GeneratedRequest generated, ApiContract.Operation operation, boolean breaks) {
        JsonObject content = operation.json().getJsonObject("requestBody").getJsonObject("content");
        List<String> types = List.copyOf(content.fieldNames());
        String type = types.get(random.nextInt(types.size()));
        String value = POOL.get(random.nextInt(POOL.size()));
        if (breaks) {
            generated.allowed = false;
            generated.broken = true;
            type = random.nextBoolean() && !types.contains("application/xml") ? "application/xml" : type;
        }
        generated.headers.add(new String[] {"Content-Type", type});
        switch (type) {
            case "text/plain" -> {
                generated.body = value;
                if (breaks) {
                    generated.headers.set(
                            generated.headers.size() - 1, new String[] {"Content-Type", "text/plain;charset=utf-16"});
                }
            }
            case "application/json" ->
                generated.body = breaks
                        ? invalidJson(operation)
                        : validJson(operation, value).encode();
            case "application/x-www-form-urlencoded" ->
                generated.body = breaks
                        ? "value=1"
                        : "key=k" + ApiReadTest.encoded(value) + "&value=" + ApiReadTest.encoded(value);
            default -> generated.body = "<value/>";
        }
    }

    /** The schema decides, because an offer, for example, may be an empty object. */
    private String invalidJson(ApiContract.Operation operation) {
        String schema = operation.pointer() + "/requestBody/content/application~1json/schema";
        List<String> bodies = new ArrayList<>(List.of("{}", "[]", "{\"value\":1}", "{\"value\":\"\",\"x\":1}"));
        bodies.removeIf(body -> contract.fits(schema, body));
        bodies.addAll(List.of("{\"value\":\"a\",\"value\":\"b\"}", "{"));
        return bodies.get(random.nextInt(bodies.size()));
    }

    private static JsonObject validJson(ApiContract.Operation operation, String value) {
        JsonObject json = JsonObject.of("value", value);
        return operation.path().startsWith("/api/v1/services/") ? JsonObject.of("metadata", json) : json;
    }

    private static String json(String kind, String value) {
        boolean literal = (kind.equals("integer") && value.matches("-?(0|[1-9][0-9]*)(\\.[0-9]+)?"))
                || (kind.equals("boolean") && (value.equals("true") || value.equals("false")));
        String array = new JsonArray().add(value).encode();
        return literal ? value : array.substring(1, array.length() - 1);
    }
}
