package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cib.integration.ConsoleSettings.Account;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that only the console and user commands change the console section. */
class ConsoleSectionTest extends LiveConnectionTest {
  private static final ConsoleSettings FORMER =
      new ConsoleSettings(9443, Map.of("mallory", new Account("operator", "revoked-hash")));
  private static final ConsoleSettings CURRENT =
      new ConsoleSettings(7801, Map.of("alice", new Account("viewer", "current-hash")));

  private String formerCib;

  @BeforeEach
  void replaceUser() {
    FORMER.writeTo(cluster.cib.child("configuration"));
    formerCib = CibWriter.write(cluster.cib);
    CURRENT.writeTo(cluster.cib.child("configuration"));
  }

  private ConsoleSettings settings() {
    return ConsoleSettings.of(cluster.cib.child("configuration"));
  }

  @Test
  void emptyConfigurationKeepsConsoleUsers() {
    ok("configure", "replace", "<cib/>", "--force");

    assertFalse(section("resources").contains("vip"));
    assertEquals(CURRENT, settings());
  }

  @Test
  void savedXmlOmitsConsoleSectionAndReloadsAsNoOp() {
    String saved = ok("configure", "save", "xml", "-");
    ok("configure", "replace", saved);

    assertFalse(saved.contains("console"), saved);
    assertTrue(cluster.receivedCommands.isEmpty(), output);
  }

  @ParameterizedTest
  @ValueSource(strings = {"load", "replace"})
  void ignoresConsoleSectionInInputFile(String command) {
    String file = formerCib.replace("10.0.0.1", "10.0.0.2");

    ok("configure", command, file);

    assertEquals(CURRENT, settings());
    assertTrue(section("resources").contains("10.0.0.2"));
    assertTrue(errors.contains("Ignored the console section"), errors);
  }

  @Test
  void dryRunShowsPortAndUsersWithoutHashes() {
    String removal = ok("cluster", "user", "remove", "alice", "--dry-run");
    String disabling = ok("cluster", "console", "disable", "--dry-run");

    assertTrue(removal.contains("-console user alice role=viewer"), removal);
    assertTrue(disabling.contains("-console port=7801"), disabling);
    assertFalse((removal + disabling).contains("current-hash"));
    assertEquals(CURRENT, settings());
  }
}
