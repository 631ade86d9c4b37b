package io.rulemaker.harness.mutation;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the mutants match the current sources, without running them. */
class MutantCatalogTest {
  private static final String WITNESS = "io.rulemaker.membership.voter.Witness";

  private static Checkout checkout;
  private static List<Mutant> mutants;

  @BeforeAll
  static void readCatalog() throws Exception {
    checkout = new Checkout(Path.of(".."));
    mutants = checkout.mutants();
    assertFalse(mutants.isEmpty());
  }

  @Test
  void everyMutantApplies() {
    assertAll(mutants.stream().map(mutant -> () -> checkout.apply(mutant)));
  }

  @Test
  @Tag("system")
  void everyMutantCompiles(@TempDir Path classes) throws Exception {
    try (MutantCompiler compiler = new MutantCompiler(checkout)) {
      assertAll(
          mutants.stream()
              .map(mutant -> () -> compiler.compile(mutant, classes.resolve(mutant.name()))));
    }
  }

  @Test
  void rejectsCatalogWithDuplicateOrMissingEntries(@TempDir Path root) throws IOException {
    Path file = Files.createDirectories(root.resolve("test-harness/mutants")).resolve("a.yaml");
    String entry =
        "- {name: a, safeguard: s, section: s, edits: [{class: C, find: a, replace: b}]}\n";
    for (String catalog : List.of(entry + entry, entry + "-\n", "[]")) {
      Files.writeString(file, catalog);
      assertEquals(
          ExitCodes.BAD_INPUT,
          assertThrows(CommandFailure.class, () -> new Checkout(root).mutants()).exitCode(),
          catalog);
    }
  }

  @Test
  void sectionsExist() throws IOException {
    List<String> anchors =
        Files.readAllLines(Path.of("../docs/design/protocol.md")).stream()
            .filter(line -> line.startsWith("#"))
            .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT).replace(' ', '-'))
            .toList();
    mutants.forEach(mutant -> assertTrue(anchors.contains(mutant.section()), mutant.name()));
  }

  @Test
  void scriptedTestsExist() {
    assertAll(
        mutants.stream()
            .filter(mutant -> mutant.test() != null)
            .map(mutant -> () -> checkout.testModule(mutant)));
  }

  @Test
  void matchingIgnoresWhitespace() throws Exception {
    String source = checkout.apply(mutant(WITNESS, "class\n  Witness{")).get(WITNESS);
    assertTrue(source.contains("public final REPLACED\n"));
  }

  @Test
  void reportsEditThatDoesNotMatchExactlyOnce() {
    for (Mutant stale :
        List.of(
            mutant(WITNESS, "noSuchMethod()"),
            mutant(WITNESS, "return"),
            mutant("io.rulemaker.NoSuchClass", "class"))) {
      CommandFailure failure = assertThrows(CommandFailure.class, () -> checkout.apply(stale));
      assertTrue(failure.getMessage().startsWith("Mutant 'example' no longer applies"));
      assertEquals(ExitCodes.BAD_INPUT, failure.exitCode());
    }
  }

  private static Mutant mutant(String className, String find) {
    List<Mutant.Edit> edits = List.of(new Mutant.Edit(className, find, "REPLACED"));
    return new Mutant("example", "", "", edits, false, false, null, null, null, null);
  }
}
