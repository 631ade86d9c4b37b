package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.common.Cibs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that files neither end nor restore maintenance and standby, unless they set them. */
class OperatingStateTest extends LiveConnectionTest {
  private static final String DECLARED =
      """
      node 1: n1
      node 2: n2 attributes rack=2
      primitive app ocf:heartbeat:Dummy meta priority=1
      primitive db ocf:heartbeat:Dummy
      group site app db
      property stonith-enabled=false
      """;

  @TempDir Path directory;

  @BeforeEach
  void declareCluster() throws IOException {
    cluster.carriesOut = true;
    ok("configure", "replace", "--force", file(DECLARED));
  }

  private String file(String text) throws IOException {
    return Files.writeString(directory.resolve("cluster.crm"), text).toString();
  }

  private String save(String form) {
    String file = directory.resolve("saved." + form).toString();
    ok("configure", "save", form, file);
    return file;
  }

  /** Returns each value of a setting, after the name of its object. */
  private List<String> values(String name) {
    return Cibs.configuration(cluster.cib).descendants("nvpair").stream()
        .filter(pair -> name.equals(pair.get("name")))
        .map(
            pair -> {
              var owner = pair.parent().parent();
              return owner.get("uname", owner.get("id", owner.name())) + "=" + pair.get("value");
            })
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "property set maintenance-mode=true, maintenance-mode, crm_config=true",
    "property set stop-all-resources=true, stop-all-resources, crm_config=true",
    "node standby n1, standby, n1=on",
    "node standby n2, standby, n2=on",
    "node maintenance n2, maintenance, n2=true",
    "resource unmanage site, is-managed, site=false",
    "resource meta app maintenance=true, maintenance, app=true",
    "configure rsc_defaults is-managed=false, is-managed, rsc_defaults=false"
  })
  void filesKeepStateThatTheyDoNotSet(String command, String name, String value)
      throws IOException {
    ok(command.split(" "));

    ok("configure", "replace", "--check", file(DECLARED));
    for (String verb : List.of("replace", "load")) {
      ok("configure", verb, file(DECLARED + "location " + verb + " site 5: n1"));
      assertTrue(section("constraints").contains(verb));
      assertEquals(List.of(value), values(name), verb);
    }
    assertFalse(Files.readString(Path.of(save("crmsh"))).contains(name));
  }

  @Test
  void filesOverrideStateThatTheySet() throws IOException {
    ok("property", "set", "maintenance-mode=true");
    ok("node", "standby", "n2");
    String file =
        file(DECLARED.replace("rack=2", "standby=off rack=2") + "property maintenance-mode=false");

    ok("configure", "replace", file);

    assertEquals(List.of("crm_config=false"), values("maintenance-mode"));
    assertEquals(List.of("n2=off"), values("standby"));
    ok("configure", "replace", "--check", file);
  }

  @ParameterizedTest
  @ValueSource(strings = {"crmsh", "xml"})
  void savedFileNeitherRestoresNorEndsState(String form) {
    ok("property", "set", "maintenance-mode=false");
    ok("node", "standby", "n2");
    String saved = save(form);
    ok("configure", "replace", "--check", saved);
    ok("node", "online", "n2");
    ok("property", "set", "maintenance-mode=true", "batch-limit=3");

    ok("configure", "replace", saved);

    assertEquals(List.of(), values("batch-limit"));
    assertEquals(List.of(), values("standby"));
    assertEquals(List.of("crm_config=true"), values("maintenance-mode"));
  }

  @Test
  void appliesStateThatWasEditedInSavedCib() {
    ok("node", "standby", "n2");
    String saved = save("xml");
    ok("-f", saved, "node", "online", "n2");
    ok("-f", saved, "node", "standby", "n1");

    ok("configure", "replace", saved);

    assertEquals(List.of("n1=on"), values("standby"));
  }

  @Test
  void membersOfRenamedGroupStayUnmanaged() throws IOException {
    ok("resource", "unmanage", "site");

    ok("configure", "replace", file(DECLARED.replace("site", "shop")));

    assertEquals(List.of("app=false", "db=false"), values("is-managed"));
  }

  @Test
  void maintenanceWindowIsDesiredConfiguration() throws IOException {
    String window = "property $id=window rule date gt 2099-01-01 maintenance-mode=true";
    ok("configure", "replace", file(DECLARED + window));
    assertTrue(Files.readString(Path.of(save("crmsh"))).contains("maintenance-mode"));

    ok("configure", "replace", file(DECLARED));

    assertEquals(List.of(), values("maintenance-mode"));
  }
}
