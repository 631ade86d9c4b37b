package io.rulemaker.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PolicyStoreTest {
  private static final String GOOD =
      "package site;\nimport io.rulemaker.rules.fact.Quorum;\n"
          + "rule \"r\" when Quorum( quorate ) then end\n";

  @TempDir Path directory;
  @TempDir Path data;

  private PolicyStore open() throws IOException {
    PolicyStore store = new PolicyStore(data.resolve("policies"));
    store.open();
    return store;
  }

  private void reload(PolicyStore store) throws IOException, PolicyException {
    store.put(PolicySource.read(List.of(directory)));
  }

  private static int rules(PolicyStore store, String set) throws PolicyException {
    return store.get(set).user().map(UserPolicies::size).orElse(0);
  }

  @Test
  void keepsLastValidSetAfterRejectedFileAndRestart() throws IOException, PolicyException {
    Path file = directory.resolve("site.drl");
    Files.writeString(file, GOOD);
    PolicyStore store = open();
    reload(store);
    List<String> good = store.names();
    assertEquals(1, rules(store, good.get(0)));

    Files.writeString(file, GOOD.replace("quorate", "quorat"));
    PolicyException refused = assertThrows(PolicyException.class, () -> reload(store));
    assertTrue(refused.getMessage().startsWith(file + ":"), refused.getMessage());
    assertEquals(good, store.names());

    PolicyStore later = open();
    assertThrows(PolicyException.class, () -> reload(later));
    assertEquals(good, later.names());
    assertEquals(1, rules(later, good.get(0)));
  }

  @Test
  void reportsOriginalPathsForStoredPolicies() throws IOException, PolicyException {
    Path file = directory.resolve("site.drl");
    Files.writeString(
        file,
        "import io.rulemaker.rules.fact.NodeAttribute; import"
            + " io.rulemaker.rules.place.LocationScore; rule \"r\" when NodeAttribute( $n : node,"
            + " $v : value ) then insertLogical( new LocationScore( \"a\", $n, Integer.parseInt( $v"
            + " ), \"\" ) ); end");
    PolicyStore store = open();
    reload(store);
    UserPolicies stored = open().get(store.names().get(0)).user().orElseThrow();
    assertTrue(
        stored.warnings().get(0).startsWith(file + ":1: rule 'r'"), stored.warnings()::toString);
  }

  @Test
  void storesEmptySetWhenLastPolicyIsDeleted() throws IOException, PolicyException {
    Path file = directory.resolve("site.drl");
    Files.writeString(file, GOOD);
    PolicyStore store = open();
    reload(store);
    Files.delete(file);
    reload(store);
    assertEquals("", store.names().get(0));
    assertEquals(0, rules(store, ""));
    assertEquals(2, store.names().size(), "the previous set is kept for rollback");
    assertEquals("", open().names().get(0));
  }

  @Test
  void derivesPolicySetNameFromContent() throws IOException, PolicyException {
    Path file = directory.resolve("site.drl");
    Files.writeString(file, GOOD);
    PolicyStore store = open();
    reload(store);
    String first = store.names().get(0);
    Files.writeString(file, GOOD + "// corrected\n");
    reload(store);
    String second = store.names().get(0);
    assertNotEquals(first, second);
    Files.writeString(file, GOOD);
    reload(store);
    assertEquals(List.of(first, second), store.names(), "identical sources map to the same set");
  }

  @Test
  void retainsOnlyTenNewestSets() throws IOException, PolicyException {
    PolicyStore store = open();
    for (int i = 0; i < 15; i++) {
      Files.writeString(directory.resolve("site.drl"), GOOD + "// " + i + "\n");
      reload(store);
    }
    assertEquals(10, store.names().size());
    assertEquals(store.names(), open().names());
    assertEquals(1, rules(open(), store.names().get(9)));
  }
}
