package io.rulemaker.cli.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.engine.member.Command;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests commands submitted by HTTPS clients and the web console. */
@Timeout(120)
class RemoteCommandsTest extends HttpsTest {
  private HttpResponse<String> post(String authorization, String body) throws Exception {
    return send(
        request("/run")
            .headers("Authorization", authorization, "Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body)));
  }

  private JsonNode run(boolean preview, String... words) throws Exception {
    ObjectMapper mapper = new ObjectMapper();
    String body =
        mapper
            .createObjectNode()
            .put("preview", preview)
            .set("command", mapper.valueToTree(words))
            .toString();
    HttpResponse<String> answer = post(basic("alice", alicesToken), body);
    assertEquals(200, answer.statusCode(), answer.body());
    return mapper.readTree(answer.body());
  }

  @Test
  void previewChangesNothingButRealCommandDoes() throws Exception {
    JsonNode preview = run(true, "resource", "move", "web", "n2");
    assertEquals(0, preview.get("exitCode").asInt(), preview.toString());
    assertTrue(preview.get("output").toString().contains("Move"), preview.toString());
    assertTrue(cluster.heard.isEmpty(), cluster.heard.toString());
    assertEquals(0, run(false, "resource", "move", "web", "n2").get("exitCode").asInt());
    Command.ChangeConfiguration change = (Command.ChangeConfiguration) cluster.heard.get(0);
    assertTrue(change.origin().startsWith("alice over https ("), change.origin());
    JsonNode undone = run(false, "configure", "undo");
    assertEquals(0, undone.get("exitCode").asInt(), undone.toString());
    assertTrue(!cluster.text().contains("cli-prefer-web"), cluster.text());
  }

  /** Covers every command and every way of requesting a preview. */
  @Test
  void previewsNeverModifyCluster() throws Exception {
    String[] commands = {
      "resource move web n2",
      "resource ban web",
      "resource clear web",
      "resource start db",
      "resource stop db",
      "resource promote ms",
      "resource demote ms",
      "resource manage db",
      "resource unmanage db",
      "resource restart vip",
      "resource cleanup",
      "resource cleanup db n2",
      "resource refresh db",
      "resource param vip ip=10.0.0.9",
      "resource meta db priority=1",
      "resource utilization db cpu=1",
      "node standby n1",
      "node standby n1 --until-restart",
      "node online n1",
      "node maintenance n1",
      "node ready n1",
      "node attribute n1 rack=a",
      "node utilization n1 cpu=4",
      "node fence n2",
      "node delete n3",
      "property set maintenance-mode=true",
      "property unset cluster-name",
      "fence node n2 --action off",
      "fence confirm n3 --force",
      "ticket grant T",
      "ticket revoke T",
      "ticket standby T",
      "ticket activate T",
      "configure delete db",
      "configure confirm",
      "recipe apply address name=other ip=10.0.0.9 --yes"
    };
    cluster.members(List.of("n1", "n2"));
    cluster.standbyUntilRestart("n1");
    String before = cluster.text();
    Set<String> tried = new TreeSet<>();
    for (String command : commands) {
      String[] words = command.split(" ");
      JsonNode preview = run(true, words);
      assertEquals(0, preview.get("exitCode").asInt(), command + ": " + preview);
      String said = preview.get("output").toString();
      assertTrue(said.contains("the cluster would") || said.contains("so already"), command);
      assertEquals("[]", preview.get("undo").toString(), command);
      tried.add(words[0] + " " + words[1]);
      assertEquals(List.of(), cluster.heard, command);
    }
    for (String command :
        List.of("node standby n1 --until-restart", "node online n1", "resource cleanup db")) {
      JsonNode dryRun = run(false, (command + " --dry-run").split(" "));
      assertTrue(dryRun.get("output").toString().contains("the cluster would"), command);
      assertEquals(List.of(), cluster.heard, command);
    }
    assertEquals(before, cluster.text());
    RemoteCommands.ALLOWED.forEach(
        (name, verbs) ->
            verbs.stream()
                .filter(verb -> !Set.of("list", "show", "history", "diff").contains(verb))
                // undo and the policy commands are not covered by this test
                .filter(verb -> !verb.equals("undo") && !name.equals("policy"))
                .forEach(verb -> assertTrue(tried.contains(name + " " + verb), name + " " + verb)));
  }

  @Test
  void previewReportsServiceEffectsAndDowntime() throws Exception {
    JsonNode move = run(true, "resource", "move", "web", "n2");
    assertEquals(
        "{\"service\":\"apache\",\"change\":\"moves\",\"from\":[\"n1\"],\"to\":[\"n2\"]"
            + ",\"awaySeconds\":1}",
        move.get("effects").get(0).toString().replaceAll("awaySeconds\":\\d", "awaySeconds\":1"),
        move.toString());
    JsonNode restart = run(true, "resource", "restart", "vip");
    assertTrue(restart.get("effects").toString().contains("\"restarts\""), restart.toString());
    JsonNode fence = run(true, "fence", "node", "n1");
    assertEquals("[\"n1\"]", fence.get("fenced").toString(), fence.toString());
    assertTrue(fence.at("/effects/0/awaySeconds").asInt() >= 5, "a fencing takes time: " + fence);
  }

  @Test
  void returnsUndoCommandThatRevertsChange() throws Exception {
    JsonNode stopped = run(false, "resource", "stop", "db");
    assertEquals("[\"configure\",\"undo\",\"0.5\"]", stopped.get("undo").toString());
    run(false, "resource", "unmanage", "web");
    JsonNode undone = run(false, "configure", "undo", "0.5");
    assertTrue(undone.get("output").toString().contains("takes back [2] changes"), "" + undone);
    assertFalse(cluster.text().contains("is-managed"), cluster.text());
    assertEquals(
        "[\"ticket\",\"revoke\",\"T\"]", run(false, "ticket", "grant", "T").get("undo").toString());
    assertEquals("[]", run(false, "resource", "cleanup", "db").get("undo").toString());
  }

  @Test
  void acceptsUploadedPolicyFiles() throws Exception {
    String rule =
        "package site; import io.rulemaker.rules.fact.ConfiguredResource;"
            + " import io.rulemaker.rules.place.NodeBan; rule \"web not on n1\""
            + " when ConfiguredResource( $id : id, id == \"vip\" )"
            + " then insertLogical( new NodeBan( $id, \"n1\", \"n1 is full\" ) ); end";
    ObjectMapper mapper = new ObjectMapper();
    ObjectNode wish = mapper.createObjectNode().put("preview", true);
    wish.putObject("files").put("site.drl", rule);
    wish.putArray("command").add("policy").add("load");
    HttpResponse<String> answer = post(basic("alice", alicesToken), wish.toString());
    JsonNode preview = mapper.readTree(answer.body());
    assertTrue(
        preview.get("effects").toString().contains("\"vip\",\"change\":\"moves\""), "" + preview);
    assertTrue(cluster.heard.isEmpty(), cluster.heard.toString());
    wish.putArray("command").add("policy").add("try").add("--inputs=/etc");
    assertEquals(400, post(basic("alice", alicesToken), wish.toString()).statusCode());
    wish.putArray("command").add("policy").add("load");
    wish.putObject("files").put("../site.drl", rule);
    assertEquals(400, post(basic("alice", alicesToken), wish.toString()).statusCode());
  }

  @Test
  void returnsExitCodeAndErrorOutput() throws Exception {
    JsonNode outcome = run(false, "resource", "move", "nothing", "n2");
    assertEquals(105, outcome.get("exitCode").asInt(), outcome.toString());
    assertTrue(outcome.get("errors").get(0).asText().contains("[nothing]"), outcome.toString());
  }

  @Test
  void rejectsCommandsFromViewer() throws Exception {
    String move = "{\"command\":[\"resource\",\"move\",\"web\",\"n2\"],\"preview\":true}";
    assertEquals(403, post(basic("vera", verasToken), move).statusCode());
    assertEquals(401, post(basic("vera", alicesToken), move).statusCode());
  }

  @Test
  void rejectsMalformedCommandsAndHostFileAccess() throws Exception {
    for (String command :
        List.of(
            "[\"configure\",\"load\",\"/etc/passwd\"]",
            "[\"configure\",\"save\",\"xml\",\"/tmp/x\"]",
            "[\"record\",\"--out\",\"/tmp/x\"]",
            "[\"resource\"]",
            "[\"resource\",null]",
            "\"resource move web n2\"",
            "null")) {
      HttpResponse<String> answer =
          post(basic("alice", alicesToken), "{\"command\":" + command + "}");
      assertEquals(400, answer.statusCode(), command + ": " + answer.body());
    }
    assertEquals(400, post(basic("alice", alicesToken), "").statusCode());
    assertTrue(cluster.heard.isEmpty(), cluster.heard.toString());
  }
}
