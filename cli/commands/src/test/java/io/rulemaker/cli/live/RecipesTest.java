package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.recipe.Recipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code recipe apply} on a new cluster. */
class RecipesTest extends LiveConnectionTest {
  private static final Path CATALOGUE = Path.of("../../scenarios/applications");

  /**
   * An empty cluster. It presets the attributes that agents would set for n1: promotion scores and
   * network connectivity.
   */
  private static final String EMPTY =
      """
        <cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
          <configuration>
            <crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
            <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
            <resources/><constraints/>
          </configuration>
          <status>
            <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
              <transient_attributes id="1"><instance_attributes id="s1">
                <nvpair id="s1-1" name="master-database-server" value="10"/>
                <nvpair id="s1-2" name="master-redis-server" value="10"/>
                <nvpair id="s1-3" name="pingd" value="100"/>
              </instance_attributes></transient_attributes>
            </node_state>
            <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
          </status>
        </cib>
        """;

  @TempDir Path directory;

  @BeforeEach
  void resetCluster() {
    cluster.cib = FakeCluster.read(EMPTY);
    cluster.carriesOut = true;
  }

  /** Returns the contents of each application's {@code application.yml}, by application name. */
  private static Map<String, JsonNode> applications() throws IOException {
    Map<String, JsonNode> found = new TreeMap<>();
    try (Stream<Path> directories = Files.list(CATALOGUE)) {
      for (Path one : directories.filter(Files::isDirectory).toList()) {
        Path description = one.resolve("application.yml");
        found.put(one.getFileName().toString(), new YAMLMapper().readTree(description.toFile()));
      }
    }
    return found;
  }

  /**
   * Checks only that the resources start in a simulation. The lab tests run the recipes with real
   * applications.
   */
  @Test
  void everyRecipeCreatesResourcesThatStart() throws IOException {
    Map<String, JsonNode> applications = applications();
    assertEquals(
        new TreeSet<>(Recipe.NAMES),
        applications.keySet(),
        "every recipe must have a lab application");
    for (Map.Entry<String, JsonNode> application : applications.entrySet()) {
      resetCluster();
      List<String> words = new ArrayList<>(List.of("recipe", "apply", application.getKey()));
      application
          .getValue()
          .path("recipe")
          .properties()
          .forEach(value -> words.add(value.getKey() + "=" + value.getValue().asText()));
      words.add("--yes");
      String outputText = ok(words.toArray(String[]::new));
      assertFalse(outputText.contains("password=secret"), outputText);
      ok("verify");
      application.getValue().path("active").fieldNames().forEachRemaining(this::runsSomewhere);
    }
  }

  private void runsSomewhere(String resource) {
    ok("resource", "where", resource);
    assertTrue(output.contains("n1") || output.contains("n2"), resource + ": " + output);
  }

  @Test
  void showsButDoesNotApplyRecipeWithoutConfirmation() {
    String why = refused(107, "recipe", "apply", "web", "ip=10.0.0.100");
    assertTrue(why.contains("--yes"), why);
    assertTrue(output.contains("params ip=10.0.0.100 cidr_netmask=24"), output);
    assertTrue(output.contains("Start      web-server"), output);
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void appliedRecipeCanBeEditedLikeAnyConfiguration() {
    ok("recipe", "apply", "web", "ip=10.0.0.100", "--yes");
    assertTrue(ok("configure", "show", "web").contains("group web web-ip web-server"), output);
    ok("resource", "param", "web-ip", "ip=10.0.0.101");
    refused(108, "recipe", "apply", "web", "ip=10.0.0.102", "--yes");
    ok("recipe", "apply", "web", "ip=10.0.0.102", "name=shop", "--yes");
  }

  @Test
  void rejectsUnknownMissingOrInvalidValuesInOneLine() {
    for (String[] each :
        new String[][] {
          {"web", "Missing parameters: ip=… (address of the site)"},
          {
            "web ip=10.0.0.1 netmask=24", "Unknown parameter 'netmask': expected one of [ip, prefix"
          },
          {
            "web ip=10.0.0.300",
            "Invalid ip '10.0.0.300': expected an IP address such as 10.0.0.100"
          },
          {"web ip=10.0.0.1 name=a\nb", "expected a name"},
          {"web 10.0.0.1", "'10.0.0.1': expected NAME=VALUE"},
          {"wbe ip=10.0.0.1", "Unknown recipe 'wbe': expected one of web, nginx"},
        }) {
      List<String> words = new ArrayList<>(List.of("recipe", "apply"));
      words.addAll(List.of(each[0].split(" ")));
      String why = refused(64, words.toArray(String[]::new));
      assertTrue(why.contains(each[1]), why);
      assertEquals(each[0].contains("\n") ? 2 : 1, why.lines().count(), why);
    }
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void namesATakenNameAndEverythingThatIsNotInstalled() throws IOException {
    cluster.onThisMachine = true;
    String own =
        Files.writeString(
                directory.resolve("own.yml"),
                """
                title: Ours
                parameters:
                  name: {about: id, is: name}
                  program: {about: executable, is: installed, default: /not/installed}
                configuration: primitive {name} ocf:nobody:absent params binary={program}
                """)
            .toString();
    assertTrue(refused(78, "recipe", "apply", own, "name=ours", "--yes").contains("--force"));
    assertEquals(List.of(), cluster.receivedCommands);
    ok("recipe", "apply", own, "name=ours", "--yes", "--force");
    assertTrue(errors.contains("not installed on n1"), errors);

    String why = refused(108, "recipe", "apply", own, "name=ours", "--yes");

    for (String problem : List.of("'ours' is already", "'ocf:nobody:absent'", "'/not/installed'")) {
      assertTrue(why.contains(problem), why);
    }
  }

  @Test
  void namesAnotherMemberThatLacksAgentOrProgram() throws IOException {
    cluster.onThisMachine = true;
    cluster.emptyHost = "n2";
    String own =
        Files.writeString(
                directory.resolve("own.yml"),
                """
                title: Ours
                parameters:
                  name: {about: id, is: name}
                  program: {about: executable, is: installed, default: /bin/sh}
                configuration: primitive {name} ocf:nobody:absent params binary={program}
                """)
            .toString();

    String why = refused(78, "recipe", "apply", own, "name=ours", "--yes");

    assertTrue(why.contains("'/bin/sh' is not installed on n2."), why);
    assertTrue(why.contains("'ocf:nobody:absent' is not installed on n1, n2."), why);
    ok("configure", "primitive", "typed", "ocf:nobody:absent");
    assertTrue(errors.contains("agent 'ocf:nobody:absent' is not installed on n2"), errors);
  }

  @Test
  void appliesCustomRecipeFile() throws IOException {
    Path own = directory.resolve("own.yml");
    Files.writeString(
        own,
        """
        title: Ours
        parameters:
          name: {about: id, is: name, default: ours}
          text: {about: any text}
        configuration: |
          primitive {name} ocf:heartbeat:Dummy params state={text}
        """);
    ok("recipe", "apply", own.toString(), "text=a b", "--yes");
    assertTrue(section("resources").contains("value=\"a b\""), section("resources"));
    Files.writeString(own, "title: Ours\nconfiguration: primitive {name} ocf:heartbeat:Dummy\n");
    assertTrue(refused(64, "recipe", "show", own.toString()).contains("a parameter 'name'"));
  }
}
