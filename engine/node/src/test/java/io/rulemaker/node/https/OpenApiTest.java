package io.rulemaker.node.https;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.membership.Command;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Verifies that the routes, requests and responses match the OpenAPI document. */
@Timeout(120)
class OpenApiTest extends HttpsTest {
  private static final String JSON_CONTENT = "/content/application~1json";
  private static final SchemaRegistry SCHEMAS =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);

  /** A configuration in which every secret parameter value contains "hidden-". */
  private static final String HIDDEN =
      """
        node n1
        node n2
        node n3
        primitive power stonith:fence_ipmilan params ip=hidden-host username=hidden-name password=hidden-word
        primitive vip ocf:heartbeat:IPaddr2 params ip=hidden-address op monitor interval=10s
        primitive reach ocf:pacemaker:ping params host_list=hidden-target multiplier=100
        clone reaches reach
        location connected vip rule -inf: not_defined pingd or pingd lte 0
        """;

  private final HttpClient client = client();
  private final List<Operation> operations = new ArrayList<>();
  private JsonNode document;

  private record Operation(String method, String template, JsonNode spec) {
    /** Returns the path with the example values of its parameters. */
    String path() {
      return template.replaceAll("\\{\\w+}", spec.at("/parameters/0/example").asText());
    }

    JsonNode example() {
      return spec.at("/requestBody" + JSON_CONTENT + "/example");
    }

    String role() {
      return spec.path("x-role").asText("none");
    }

    boolean isChange() {
      return spec.at("/responses/200/$ref").asText().endsWith("/Change");
    }

    boolean isStream() {
      return spec.at("/responses/200/content").has("text/event-stream");
    }
  }

  @BeforeEach
  void readDocument() throws Exception {
    document = Exchange.JSON.readTree(get("/api/v1/openapi.json").body());
    // The schemas allow extra fields; forbid them here so that undocumented fields are detected.
    for (JsonNode schema : document.findParents("properties")) {
      forbidUndocumentedFields(schema);
    }
    for (Map.Entry<String, JsonNode> path : document.get("paths").properties()) {
      for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
        operations.add(
            new Operation(
                method.getKey().toUpperCase(Locale.ROOT), path.getKey(), method.getValue()));
      }
    }
  }

  private static void forbidUndocumentedFields(JsonNode schema) {
    ((ObjectNode) schema).put("additionalProperties", false);
    schema
        .get("properties")
        .findParents("properties")
        .forEach(OpenApiTest::forbidUndocumentedFields);
  }

  private JsonNode resolve(JsonNode node) {
    return node.has("$ref")
        ? document.at(URI.create(node.get("$ref").asText()).getFragment())
        : node;
  }

  private void assertValid(String what, JsonNode schema, JsonNode value) {
    assertTrue(schema.isObject(), what + " has no schema");
    ObjectNode root = schema.deepCopy();
    root.putObject("$defs").setAll((ObjectNode) document.at("/components/schemas"));
    String text = root.toString().replace("#/components/schemas/", "#/$defs/");
    assertEquals(List.of(), SCHEMAS.getSchema(text).validate(value), what + ": " + value);
  }

  /** Sends a request as an operator, and checks the response against the OpenAPI document. */
  private HttpResponse<String> call(Operation operation, String query, JsonNode body)
      throws Exception {
    HttpRequest request =
        request(operation.path() + query)
            .method(operation.method(), BodyPublishers.ofString(body.toString()))
            .headers(
                "Authorization", basic("alice", alicesToken), "Content-Type", "application/json")
            .build();
    HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
    JsonNode responses = operation.spec().get("responses");
    String status = Integer.toString(response.statusCode());
    assertMatches(responses.get(responses.has(status) ? status : "default"), response);
    return response;
  }

  private void assertMatches(JsonNode documented, HttpResponse<String> response) throws Exception {
    JsonNode content = resolve(documented).get("content");
    String type = response.headers().firstValue("Content-Type").orElse("").split(";")[0];
    assertTrue(content.has(type), response + " has the content type " + type);
    assertEquals("nosniff", response.headers().firstValue("X-Content-Type-Options").orElse(""));
    assertEquals("no-store", response.headers().firstValue("Cache-Control").orElse(""));
    if (type.endsWith("json")) {
      assertValid(
          response.toString(),
          content.get(type).path("schema"),
          Exchange.JSON.readTree(response.body()));
    }
  }

  @Test
  void openApiDocumentMatchesServedRoutes() {
    Router router = new Router(null);
    new HttpsApi("n1", null, null, null, null, null, null, null).addRoutes(router);
    new Sessions(null).addRoutes(router);
    Set<String> served = new TreeSet<>();
    for (Router.Route route : router.routes()) {
      String role = route.role() == null ? "none" : route.role().text();
      served.add(String.join(" ", route.method(), route.path(), role, route.flags().toString()));
    }
    Set<String> documented = new TreeSet<>();
    for (Operation operation : operations) {
      List<String> flags = new ArrayList<>();
      for (JsonNode parameter : operation.spec().path("parameters")) {
        if (resolve(parameter).get("in").asText().equals("query")) {
          flags.add(resolve(parameter).get("name").asText());
        }
      }
      documented.add(
          String.join(
              " ", operation.method(), operation.template(), operation.role(), flags.toString()));
    }
    assertEquals(documented, served);
  }

  @Test
  @Tag("system")
  void documentedExamplesReturnResponsesThatMatchSchemas() throws Exception {
    prepareCluster();
    for (Operation operation : operations) {
      if (!operation.isStream() && !operation.isChange()) {
        HttpResponse<String> response = call(operation, "", operation.example());
        assertEquals(200, response.statusCode(), response + ": " + response.body());
      }
    }
    Command webhook = new Command.SubmitEvent(new AttributeChanged("n1", "alert-celsius", "41"));
    assertEquals(List.of(webhook), cluster.receivedCommands);
  }

  @Test
  @Tag("system")
  void dryRunOfEveryChangeSucceedsWithoutSideEffects() throws Exception {
    prepareCluster();
    String before = cluster.text();
    for (Operation change : operations.stream().filter(Operation::isChange).toList()) {
      assertValid(change.path(), requestSchema(change), change.example());
      HttpResponse<String> response = call(change, "?dryRun=true&force=true", change.example());
      assertEquals(200, response.statusCode(), response + ": " + response.body());
      assertTrue(Exchange.JSON.readTree(response.body()).get("undo").isNull(), response.body());
      assertEquals(List.of(), cluster.receivedCommands, change.path());
    }
    assertEquals(before, cluster.text());
  }

  /** Creates the policies, history and integration that the examples refer to. */
  private void prepareCluster() throws Exception {
    cluster.members(List.of("n1", "n2"));
    cluster.standbyUntilRestart("n1");
    for (Operation operation : operations) {
      if (operation.template().matches(".*/(policies/load|tickets/grant)")) {
        assertEquals(200, call(operation, "", operation.example()).statusCode());
      }
    }
    new Integration("alert", Integration.Kind.WEBHOOK, true, Map.of())
        .putInto(cluster.cib.child("configuration"));
    cluster.playLosses();
    cluster.receivedCommands.clear();
  }

  private JsonNode requestSchema(Operation operation) {
    return resolve(operation.spec().at("/requestBody" + JSON_CONTENT + "/schema"));
  }

  @Test
  void requestBodyFieldsMatchOpenApiDocument() throws Exception {
    for (Operation change : operations.stream().filter(Operation::isChange).toList()) {
      JsonNode schema = requestSchema(change);
      ObjectNode example = change.example().deepCopy();
      String error = call(change, "", example.deepCopy().put("unknown", 1)).body();
      Set<String> accepted =
          new TreeSet<>(List.of(error.replaceAll(".*\\[(.*)].*", "$1").split(", ")));
      accepted.remove("");
      Set<String> documented = new TreeSet<>();
      schema.get("properties").fieldNames().forEachRemaining(documented::add);
      assertEquals(documented, accepted, change.path());
      for (JsonNode required : schema.path("required")) {
        error = call(change, "", example.deepCopy().without(required.asText())).body();
        assertTrue(error.contains("'" + required.asText() + "' is required"), error);
      }
    }
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void allErrorResponsesMatchErrorSchema() throws Exception {
    Map<Integer, HttpResponse<String>> errors =
        Map.of(
            400, get("/a%2f..%2fb"),
            401, send(request("/api/v1/status")),
            403, get("/api/v1/configuration"),
            404, post("/run", basic("alice", alicesToken), "{}"),
            405, send(request("/health").DELETE()),
            431, get("/", "X-Padding", "x".repeat(40_000)));
    for (Map.Entry<Integer, HttpResponse<String>> error : errors.entrySet()) {
      assertEquals(error.getKey(), error.getValue().statusCode());
      assertMatches(document.at("/components/responses/Error"), error.getValue());
    }
  }

  /** Sends every HTTP method to every documented path as a viewer. */
  @Test
  @Tag("system")
  void viewerCannotMakeChangesOrSeeParameters() throws Exception {
    Path file = directory.resolve("hidden.crm");
    Files.writeString(file, HIDDEN);
    cluster.begin(file, List.of("n1", "n2", "n3"));
    cluster.playLosses();
    String before = cluster.text();
    for (Operation operation : operations) {
      for (String method : List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS")) {
        boolean supported = method.replace("HEAD", "GET").equals(operation.method());
        int expected = !supported ? 405 : operation.role().matches("viewer|none") ? 200 : 403;
        HttpRequest request =
            request(operation.path())
                .method(
                    method,
                    BodyPublishers.ofString(supported ? operation.example().toString() : ""))
                .headers(
                    "Authorization", basic("vera", verasToken), "Content-Type", "application/json")
                .build();
        HttpResponse<InputStream> response =
            (supported ? client() : client).send(request, BodyHandlers.ofInputStream());
        try (InputStream body = response.body()) {
          assertEquals(expected, response.statusCode(), request.toString());
          String text =
              operation.isStream() ? firstEvents(body) : new String(body.readAllBytes(), UTF_8);
          assertFalse(text.contains("hidden-"), request + " reveals a parameter: " + text);
        }
      }
    }
    assertEquals(List.of(), cluster.receivedCommands);
    assertEquals(before, cluster.text());
  }

  /** Reads the lines up to and including the data of the first status event. */
  private static String firstEvents(InputStream body) {
    return new BufferedReader(new InputStreamReader(body, UTF_8))
        .lines()
        .limit(7)
        .collect(Collectors.joining());
  }
}
