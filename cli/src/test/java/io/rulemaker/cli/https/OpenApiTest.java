package io.rulemaker.cli.https;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.engine.control.Event.AttributeChanged;
import io.rulemaker.engine.integration.Integration;
import io.rulemaker.engine.member.Command;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Verifies that the API matches its OpenAPI description for every path, example and response. */
@Timeout(120)
class OpenApiTest extends HttpsTest {
  private static final ObjectMapper JSON = new ObjectMapper();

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

  private static final List<String> FORMS =
      List.of("application/json", "application/xml", "text/html", "*/*");

  private JsonNode document;

  @BeforeEach
  void read() throws Exception {
    document = JSON.readTree(get("/api/v1/openapi.json").body());
  }

  private static Map<String, JsonNode> fields(JsonNode object) {
    Map<String, JsonNode> fields = new TreeMap<>();
    object.fields().forEachRemaining(field -> fields.put(field.getKey(), field.getValue()));
    return fields;
  }

  private HttpRequest.Builder as(String user, String path) {
    String token = user.equals("vera") ? verasToken : alicesToken;
    return request(path)
        .headers(
            "Authorization", basic(user, token),
            "Content-Type", "application/json",
            "Accept", "application/json");
  }

  /** Returns the path with its parameters replaced by their example values. */
  private static String example(String path, JsonNode operation) {
    String made = path;
    for (JsonNode parameter : operation.path("parameters")) {
      made =
          made.replace(
              "{" + parameter.get("name").asText() + "}", parameter.get("example").asText());
    }
    return made;
  }

  @Test
  void responsesMatchDescriptionAndOmitResourceParameters() throws Exception {
    cluster.playLosses();
    for (Map.Entry<String, JsonNode> path : fields(document.get("paths")).entrySet()) {
      JsonNode operation = path.getValue().path("get");
      if (operation.isMissingNode()
          || path.getKey().equals("/api/v1/events")) { // the event stream does not terminate
        continue;
      }
      HttpResponse<String> answer = send(as("vera", example(path.getKey(), operation)));
      assertEquals(200, answer.statusCode(), path.getKey() + ": " + answer.body());
      assertFalse(answer.body().contains("10.0.0.1"), path.getKey() + " tells a parameter");
      JsonNode content = operation.at("/responses/200/content");
      String type = answer.headers().firstValue("Content-Type").orElse("").split(";")[0];
      assertTrue(content.has(type), path.getKey() + " answers with " + type);
      if (type.equals("application/json")) {
        check(path.getKey(), content.at("/application~1json/schema"), JSON.readTree(answer.body()));
      }
    }
  }

  @Test
  void documentedExamplesSucceed() throws Exception {
    JsonNode run = document.at("/paths/~1run/post");
    for (JsonNode example : run.at("/requestBody/content/application~1json/examples")) {
      String wish = example.get("value").toString();
      check("a wish", document.at("/components/schemas/Wish"), example.get("value"));
      HttpResponse<String> answer = send(as("alice", "/run").POST(BodyPublishers.ofString(wish)));
      assertEquals(200, answer.statusCode(), wish + ": " + answer.body());
      JsonNode outcome = JSON.readTree(answer.body());
      assertEquals(0, outcome.get("exitCode").asInt(), wish + ": " + outcome);
      check(wish, run.at("/responses/200/content/application~1json/schema"), outcome);
    }
  }

  @Test
  void convertsIncomingWebhookToNodeAttribute() throws Exception {
    HttpRequest.Builder told =
        as("alice", "/api/v1/integrations/alert")
            .POST(BodyPublishers.ofString("{\"node\":\"n1\",\"name\":\"celsius\",\"value\":41}"));
    new Integration("alert", Integration.Kind.WEBHOOK, true, Map.of())
        .putInto(cluster.cib.child("configuration"));
    HttpResponse<String> answer = send(told);
    assertEquals(200, answer.statusCode(), answer.body());
    assertEquals(
        List.of(new Command.Happen(new AttributeChanged("n1", "alert-celsius", "41"))),
        cluster.heard);
    HttpRequest.Builder other =
        as("alice", "/api/v1/integrations/other").POST(BodyPublishers.noBody());
    assertEquals(404, send(other).statusCode());
  }

  /** Requests every documented path with every method and content type. */
  @Test
  void viewerCannotMakeChangesOrSeeParameters() throws Exception {
    Path file = folder.resolve("hidden.crm");
    Files.writeString(file, HIDDEN);
    cluster.begin(file, List.of("n1", "n2", "n3"));
    cluster.playLosses();
    String before = cluster.text();
    for (Map.Entry<String, JsonNode> path : fields(document.get("paths")).entrySet()) {
      JsonNode operations = path.getValue();
      String place = example(path.getKey(), operations.elements().next());
      for (String method : List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS")) {
        for (String form : method.equals("GET") ? FORMS : FORMS.subList(0, 1)) {
          int expected = method.equals("HEAD") ? 200 : operations.has("post") ? 403 : 200;
          boolean taken =
              operations.has(method.equals("HEAD") ? "get" : method.toLowerCase(Locale.ROOT));
          String what = method + " " + place + " as " + form;
          HttpResponse<InputStream> answer = asViewer(method, place, form);
          try (InputStream body = answer.body()) {
            assertEquals(taken ? expected : 405, answer.statusCode(), what);
            // The event stream does not terminate.
            boolean ends = !path.getKey().equals("/api/v1/events") || answer.statusCode() != 200;
            String text = ends ? new String(body.readAllBytes(), UTF_8) : twoEvents(body);
            assertFalse(text.contains("hidden-"), what + " tells a parameter: " + text);
          }
        }
      }
    }
    assertTrue(cluster.heard.isEmpty(), cluster.heard.toString());
    assertEquals(before, cluster.text());
  }

  private HttpResponse<InputStream> asViewer(String method, String place, String form)
      throws Exception {
    String body = method.equals("GET") ? "" : "{\"command\":[\"node\",\"standby\",\"n1\"]}";
    HttpRequest.Builder request =
        request(place)
            .method(method, BodyPublishers.ofString(body))
            .headers("Authorization", basic("vera", verasToken), "Accept", form);
    return client().send(request.build(), BodyHandlers.ofInputStream());
  }

  /** Reads the first two events, user and status, which are separated by an empty line. */
  private static String twoEvents(InputStream body) {
    return new BufferedReader(new InputStreamReader(body, UTF_8))
        .lines()
        .limit(5)
        .collect(Collectors.joining());
  }

  @Test
  void descriptionListsAllAllowedCommands() {
    JsonNode command = document.at("/components/schemas/Wish/properties/command");
    assertEquals(RemoteCommands.ALLOWED, commands(command.get("x-commands")));
    assertEquals(
        RemoteCommands.FILE_READING_COMMANDS, commands(command.get("x-commands-with-files")));
  }

  private static Map<String, Set<String>> commands(JsonNode listed) {
    Map<String, Set<String>> commands = new TreeMap<>();
    fields(listed)
        .forEach(
            (name, verbs) -> {
              Set<String> all = commands.computeIfAbsent(name, any -> new TreeSet<>());
              verbs.forEach(verb -> all.add(verb.asText()));
            });
    return commands;
  }

  /** Validates a value against the subset of JSON Schema that the API description uses. */
  private void check(String where, JsonNode schema, JsonNode value) {
    if (schema.has("$ref")) {
      check(where, document.at(schema.get("$ref").asText().substring(1)), value);
      return;
    }
    if (schema.has("enum")) {
      assertTrue(values(schema.get("enum")).contains(value.asText()), where + ": " + value);
    }
    if (schema.has("type")) {
      assertTrue(
          values(schema.get("type")).contains(type(value)),
          where + ": " + value + " is no " + schema.get("type"));
    }
    schema
        .path("required")
        .forEach(name -> assertTrue(value.has(name.asText()), where + " lacks " + name));
    if (value.isObject()) {
      fields(value)
          .forEach(
              (name, field) -> {
                JsonNode of = schema.path("properties").path(name);
                of = of.isMissingNode() ? schema.path("additionalProperties") : of;
                if (!of.isMissingNode()) {
                  check(where + "." + name, of, field);
                }
              });
    }
    if (schema.has("items")) {
      value.forEach(item -> check(where + "[]", schema.get("items"), item));
    }
  }

  private static Set<String> values(JsonNode oneOrMore) {
    Set<String> values = new TreeSet<>();
    if (oneOrMore.isArray()) {
      oneOrMore.forEach(each -> values.add(each.asText()));
    } else {
      values.add(oneOrMore.asText());
    }
    return values;
  }

  private static String type(JsonNode value) {
    return value.isNull()
        ? "null"
        : value.isObject()
            ? "object"
            : value.isArray()
                ? "array"
                : value.isBoolean() ? "boolean" : value.isIntegralNumber() ? "integer" : "string";
  }
}
