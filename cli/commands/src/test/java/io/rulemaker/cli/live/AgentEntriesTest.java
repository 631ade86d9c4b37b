package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.membership.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that loading a configuration keeps the state that agents have stored in it. */
@Tag("system")
class AgentEntriesTest extends LiveConnectionTest {
  private static final String FENCE = "drbd-fence-by-handler-r0-data-clone";
  private static final String BASE =
      """
      node 1: n1
      node 2: n2 attributes rack=2
      property stonith-enabled=false
      primitive app ocf:site:App op monitor interval=10s
      """;
  private static final String DECLARED =
      BASE
          + """
          primitive data ocf:suse:SAPHana
          clone data-clone data meta promotable=true
          """;
  private static final List<String> ATTRIBUTES =
      List.of("master-data", "hana_prd_srmode", "lpa_prd_lpt", "data-data-status");

  @TempDir Path directory;

  @BeforeEach
  void declareCluster() throws IOException {
    cluster.carriesOut = true;
    ok("configure", "replace", "--force", file(DECLARED));
  }

  private String file(String text) throws IOException {
    return Files.writeString(directory.resolve("cluster.crm"), text).toString();
  }

  private void agentsChoose(String primary, String value) throws EditException {
    Element configuration = Cibs.configuration(cluster.cib);
    new CrmshLoader(configuration, true)
        .load(
            "location %s data-clone rule $role=Promoted -inf: #uname ne %s"
                .formatted(FENCE, primary));
    for (String name : List.of("n1", "n2")) {
      Element node = new ConfigurationTree(configuration).node(name);
      // Like crm_attribute, reuse the node's attribute set if it has one, as n2 does.
      Element set = node.getOrCreateChild("instance_attributes");
      set.set("id", set.get("id", "nodes-" + name));
      set.removeChildren(pair -> ATTRIBUTES.contains(pair.get("name")));
      ATTRIBUTES.forEach(each -> set.addPair(set.id() + "-" + each, each, value));
    }
    cluster.ask(new Command.ChangeConfiguration(null, configuration, "agents", "rulemaker"));
  }

  private void assertChosen(String primary, String value) throws EditException {
    ConfigurationTree tree = new ConfigurationTree(Cibs.configuration(cluster.cib));
    assertTrue(section("constraints").contains(FENCE));
    assertEquals(primary, tree.find(FENCE).descendants("expression").get(0).get("value"));
    for (String node : List.of("n1", "n2")) {
      List<String> pairs =
          tree.node(node).descendants("nvpair").stream()
              .filter(pair -> ATTRIBUTES.contains(pair.get("name")))
              .map(pair -> pair.get("value"))
              .toList();
      assertEquals(List.of(value, value, value, value), pairs);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"load", "replace"})
  void loadingFileKeepsEntriesWrittenByAgents(String command) throws IOException, EditException {
    agentsChoose("n1", "10");
    String file = file(DECLARED + "location home app 5: n1");
    ok("configure", command, file);
    assertTrue(section("constraints").contains("home"));
    assertChosen("n1", "10");
  }

  @Test
  void agentEntriesAreNotReportedAsDrift() throws IOException, EditException {
    agentsChoose("n1", "10");
    ok("configure", "location", "home", "app", "5:", "n1");
    ok("configure", "replace", "--check", file(DECLARED + "location home app 5: n1"));
  }

  @Test
  void doesNotRestoreOutdatedAgentEntries() throws EditException {
    agentsChoose("n1", "10");
    String version = CibVersion.of(cluster.cib).configuration();
    String saved = directory.resolve("saved.crm").toString();
    ok("configure", "save", "crmsh", saved);
    agentsChoose("n2", "20");
    ok("resource", "stop", "app");

    ok("configure", "undo", version);
    assertFalse(section("resources").contains("Stopped"));
    assertChosen("n2", "20");

    ok("configure", "delete", FENCE);
    ok("configure", "replace", "--check", saved);
  }

  @Test
  void deletingResourceDeletesItsAgentEntries() throws IOException, EditException {
    agentsChoose("n1", "10");
    ok("configure", "replace", file(BASE));
    assertFalse(section("constraints").contains(FENCE));
    ATTRIBUTES.forEach(name -> assertFalse(section("nodes").contains(name), name));
  }
}
