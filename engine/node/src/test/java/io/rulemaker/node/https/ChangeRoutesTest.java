package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.Element;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the effects and errors of the operations that change the cluster. */
@Timeout(120)
class ChangeRoutesTest extends HttpsTest {
  private static final String POLICY =
      """
      package site;
      import io.rulemaker.rules.fact.ConfiguredResource;
      import io.rulemaker.rules.place.NodeBan;
      rule "keep vip off n1" when ConfiguredResource( $id : id, id == "vip" )
      then insertLogical( new NodeBan( $id, "n1", "n1 is full" ) ); end
      """;

  /**
   * Posts JSON as an operator and checks the status code. Single quotes in the JSON are replaced
   * with double quotes.
   */
  private JsonNode call(int status, String path, String json) throws Exception {
    HttpResponse<String> response =
        post("/api/v1" + path, basic("alice", alicesToken), json.replace('\'', '"'));
    assertEquals(status, response.statusCode(), path + " " + json + ": " + response.body());
    return Exchange.JSON.readTree(response.body());
  }

  private JsonNode predict(String path, String json) throws Exception {
    return call(200, path + "?dryRun=true", json).get("prediction");
  }

  private void assertRejected(int status, String detail, String path, String json)
      throws Exception {
    String actual = call(status, path, json).get("detail").asText();
    assertTrue(actual.contains(detail), actual);
    assertEquals(List.of(), cluster.receivedCommands);
  }

  private static String policy(String name, String text) throws Exception {
    return Exchange.JSON.writeValueAsString(
        Map.of("policies", List.of(Map.of("name", name, "text", text))));
  }

  @Test
  void recordsHttpsUserAsAuthorOfChange() throws Exception {
    call(200, "/resources/move?dryRun=false", "{'resource':'web','node':'n2'}");
    assertTrue(cluster.text().contains("cli-prefer-web"), cluster.text());
    Command.ChangeConfiguration change =
        (Command.ChangeConfiguration) cluster.receivedCommands.get(0);
    assertTrue(change.author().contains("alice over https"), change.author());
    call(200, "/configuration/undo", "{}");
    assertFalse(cluster.text().contains("cli-prefer-web"), cluster.text());
  }

  /** Sends a configuration whose constraint refers to a missing resource, bypassing the client. */
  private Reply askForInvalidChange(String baseVersion) throws Exception {
    Element configuration = cluster.cib.child("configuration").copy();
    configuration.child("constraints").add("rsc_order", "o").set("first", "db").set("then", "gone");
    Path token = directory.resolve("token");
    SecretFile.write(token, alicesToken);
    return new RemoteMember("https://localhost:" + address().getPort(), trustFile(), "alice", token)
        .ask(new Command.ChangeConfiguration(baseVersion, configuration, "a change", "a program"));
  }

  @Test
  void validatesChangeOfRemoteClient() {
    for (String baseVersion : Arrays.asList("0.5", null)) {
      AdminException failure =
          assertThrows(AdminException.class, () -> askForInvalidChange(baseVersion));
      assertEquals(AdminException.Kind.INVALID_CONFIGURATION, failure.kind(), failure.getMessage());
      assertTrue(failure.getMessage().contains("'gone' does not exist"), failure.getMessage());
    }
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void reportsConflictInsteadOfValidatingOutdatedChange() throws Exception {
    assertTrue(askForInvalidChange("0.4").isRefused(Reply.Kind.CONFLICT));
  }

  /** Guards against a route that is wired to the wrong operation. */
  @Test
  void eachRouteHasItsDocumentedEffect() throws Exception {
    String table =
        """
        resources/stop | {'resources':['db']} | + | value="Stopped"
        resources/start | {'resources':['db']} | - | value="Stopped"
        resources/unmanage | {'resources':['db']} | + | name="is-managed" value="false"
        resources/manage | {'resources':['db']} | - | name="is-managed" value="false"
        resources/ban | {'resource':'web','node':'n2'} | + | cli-ban-web-on-n2
        resources/clear | {'resource':'web'} | - | cli-ban-web-on-n2
        resources/parameters | {'resource':'db','values':{'a':'1'}} | + | db-instance_attributes-a
        resources/parameters | {'resource':'db','values':{'a':null}} | - | db-instance_attributes-a
        resources/meta-attributes | {'resource':'db','values':{'b':'1'}} | + | db-meta_attributes-b
        resources/utilization | {'resource':'db','values':{'c':'1'}} | + | db-utilization-c
        nodes/standby | {'nodes':['n2']} | + | name="standby"
        nodes/online | {'nodes':['n2']} | - | name="standby"
        nodes/maintenance | {'nodes':['n2']} | + | name="maintenance"
        nodes/ready | {'nodes':['n2']} | - | name="maintenance"
        nodes/attributes | {'node':'n2','values':{'rack':'r7'}} | + | value="r7"
        nodes/utilization | {'node':'n2','values':{'cpu':'77'}} | + | utilization-cpu
        configuration/properties | {'values':{'batch-limit':'3'}} | + | batch-limit
        configuration/define | {'statement':['order','o9','db','web']} | + | id="o9"
        configuration/delete | {'ids':['o9']} | - | id="o9"
        """;
    for (String row : table.lines().toList()) {
      String[] cells = row.split(" \\| ");
      boolean added = cells[2].equals("+");
      assertEquals(!added, cluster.text().contains(cells[3]), "before " + row);
      call(200, "/" + cells[0], cells[1]);
      assertEquals(added, cluster.text().contains(cells[3]), row + "\n" + cluster.text());
    }
  }

  @Test
  void dryRunPredictsEffectsAndDowntime() throws Exception {
    JsonNode move = predict("/resources/move", "{'resource':'web','node':'n2'}").at("/effects/0");
    assertEquals(
        "apache moves [\"n1\"] [\"n2\"]",
        String.join(
            " ",
            move.get("service").asText(),
            move.get("change").asText(),
            move.get("from").toString(),
            move.get("to").toString()));
    JsonNode restart = predict("/resources/restart", "{'resource':'vip'}");
    assertTrue(restart.get("effects").toString().contains("\"restarts\""), restart.toString());
    JsonNode fence = predict("/nodes/fence", "{'node':'n1'}");
    assertEquals("[\"n1\"]", fence.get("fenced").toString(), fence.toString());
    // A third member is down, so this fencing ends the quorum.
    assertEquals("stops", fence.at("/effects/0/change").asText(), fence.toString());
    assertTrue(move.get("downtimeSeconds").asInt() > 0, move.toString());
    predict("/nodes/standby", "{'nodes':['n1'],'untilRestart':true}");
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void reportsHowToUndoChange() throws Exception {
    JsonNode stopped = call(200, "/resources/stop", "{'resources':['db']}");
    assertEquals("0.5", stopped.at("/undo/version").asText());
    call(200, "/resources/unmanage", "{'resources':['web']}");
    call(200, "/configuration/undo", "{'version':'0.5'}");
    assertFalse(cluster.text().matches("(?s).*(is-managed|Stopped).*"), cluster.text());
    JsonNode undo = call(200, "/tickets/grant", "{'ticket':'T'}").get("undo");
    assertEquals("REVOKE T", undo.get("action").asText() + " " + undo.get("ticket").asText());
    assertTrue(call(200, "/resources/cleanup", "{'resource':'db'}").get("undo").isNull());
  }

  @Test
  void confirmsNodeDownOnlyIfForced() throws Exception {
    assertRejected(409, "split brain", "/nodes/confirm-down", "{'node':'n3'}");
    call(200, "/nodes/confirm-down?force=true", "{'node':'n3'}");
    assertEquals(List.of(new Command.ConfirmDown("n3")), cluster.receivedCommands);
  }

  @Test
  void evaluatesPoliciesFromRequestBody() throws Exception {
    JsonNode effects = predict("/policies/load", policy("site.drl", POLICY)).get("effects");
    assertTrue(effects.toString().contains("\"vip\",\"change\":\"moves\""), effects.toString());
    JsonNode comparison = call(200, "/policies/compare", policy("site.drl", POLICY));
    assertTrue(
        comparison.at("/differences/0/added").toString().contains("vip"), comparison.toString());
    assertRejected(422, "site.drl:1", "/policies/compare", policy("site.drl", "rule"));
    assertRejected(400, "../site.drl", "/policies/load", policy("../site.drl", POLICY));
    String file = "{'name':'a.drl','text':''}";
    assertRejected(400, "Duplicate", "/policies/load", "{'policies':[" + file + "," + file + "]}");
  }

  @Test
  void rejectsInvalidRequestsWithReason() throws Exception {
    assertRejected(404, "missing", "/resources/move", "{'resource':'missing','node':'n2'}");
    assertRejected(404, "Unknown recipe", "/recipes/apply", "{'recipe':'/etc/passwd','values':{}}");
    assertRejected(400, "'resources' has the wrong type", "/resources/stop", "{'resources':'db'}");
    assertRejected(400, "'resources.0' is required", "/resources/stop", "{'resources':[null]}");
    assertRejected(400, "Duplicate field", "/nodes/fence", "{'node':'n1','node':'n2'}");
    assertRejected(400, "Invalid JSON", "/resources/cleanup", "{");
    for (String body : List.of("", "null", "[]", "{} {}")) {
      assertRejected(400, "must be a JSON object", "/resources/cleanup", body);
    }
    for (String statement : List.of("[]", "['commit']", "['load','replace','/etc/passwd']")) {
      assertRejected(
          400, "Invalid statement", "/configuration/define", "{'statement':" + statement + "}");
    }
  }

  @Test
  void rejectsMisspelledDryRunParameter() throws Exception {
    for (String query : List.of("dryrun=true", "dryRun", "dryRun=1", "dry-run=true")) {
      assertRejected(400, query, "/nodes/fence?" + query, "{'node':'n2'}");
    }
    assertRejected(400, "Unknown field 'dryRun'", "/nodes/fence", "{'node':'n2','dryRun':true}");
  }

  @Test
  void rejectsCrossSiteRequests() throws Exception {
    Map<List<String>, Integer> attacks =
        Map.of(
            List.of("text/plain", "https://localhost:" + address().getPort()), 415,
            List.of("application/json", "https://evil.example"), 403);
    for (Map.Entry<List<String>, Integer> attack : attacks.entrySet()) {
      HttpResponse<String> response =
          send(
              request("/api/v1/resources/cleanup")
                  .header("Authorization", basic("alice", alicesToken))
                  .headers("Content-Type", attack.getKey().get(0), "Origin", attack.getKey().get(1))
                  .POST(BodyPublishers.ofString("{}")));
      assertEquals(attack.getValue(), response.statusCode());
    }
    assertEquals(List.of(), cluster.receivedCommands);
  }
}
