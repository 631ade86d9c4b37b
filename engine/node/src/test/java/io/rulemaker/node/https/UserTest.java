package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.fixtures.GoldenFile;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a stored account keeps accepting its token. */
class UserTest {
  @Test
  void readsAndWritesGoldenAccount() throws Exception {
    Element cib = CibReader.read(new GoldenFile("cib-extensions.xml").path());
    ConsoleSettings.Account stored =
        ConsoleSettings.of(cib.child("configuration")).users().get("alice");
    User alice = User.of("alice", stored).orElseThrow();
    assertTrue(alice.hasToken("golden-token"));
    assertEquals(stored, alice.account());
  }

  @Test
  void userCannotHaveANameThatIsExemptFromAcls() {
    for (String name : List.of("root", "hacluster")) {
      for (UserRole role : UserRole.values()) {
        assertTrue(User.of(name, User.make(name, role, "token").account()).isEmpty(), role::text);
      }
    }
  }
}
