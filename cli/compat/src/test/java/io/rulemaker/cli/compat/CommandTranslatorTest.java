package io.rulemaker.cli.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Verifies that translation keeps the arguments that limit a command's effect. Without them, the
 * command would do more than requested.
 */
class CommandTranslatorTest {
  private static final Path TABLE =
      Path.of("src/main/resources/io/rulemaker/cli/compat/known-words.txt");

  @ParameterizedTest
  @CsvSource({
    "resource cleanup --node n1, resource cleanup --node n1",
    "resource cleanup --node n1 db, resource cleanup --node n1 db",
    "resource cleanup db --node n1 --wait, resource cleanup db n1 --wait",
    "resource cleanup db node=n1, resource cleanup db n1",
    "resource refresh node=n1, resource refresh --node n1",
    "resource cleanup db operation=start node=n1, resource cleanup db n1",
    "resource cleanup db operation=monitor interval=10s node=n1, resource cleanup db n1",
    "resource cleanup db operation=start, resource cleanup db",
    "resource cleanup db node=n1 --dry-run, resource cleanup db n1 --dry-run",
    "resource reprobe n1, resource refresh --node n1",
    "cluster node remove n3 --undo-after 9m --force, cluster remove n3 --undo-after 9m --force",
    "cluster cib-push --dry-run new.xml, configure replace new.xml --reject-outdated --dry-run",
    "cluster cib-push f scope=tags --wait, configure replace f --scope tags --wait",
    "crm_resource -U -f -r web -N n1, resource clear web n1 --force",
    "crm_resource -U -r web -N n1 -e, resource clear web n1 --expired",
    "crm_resource -R -N n1, resource refresh --node n1",
  })
  void keepsArgumentsThatLimitScopeOfCommand(String typed, String here) throws Exception {
    assertEquals(
        List.of(here.split(" ")), CommandTranslator.translate(List.of(typed.split(" ")), "pcs"));
  }

  /** A dry run must never be applied: either the option is preserved or the command is rejected. */
  @Test
  void translationNeverDropsDryRunOption() throws IOException {
    List<String> lost = new ArrayList<>();
    int lines = 0;
    for (String line : Files.readAllLines(TABLE)) {
      if (line.startsWith("#") || !line.contains(" => ") || line.contains(" => !")) {
        continue;
      }
      lines++;
      List<String> typed = new ArrayList<>();
      for (String word : line.substring(0, line.indexOf(" => ")).split(" ")) {
        typed.add(word.split("\\|")[0].replace("?", "x"));
      }
      typed.remove("*");
      typed.add("--dry-run");
      try {
        if (!CommandTranslator.translate(typed).contains("--dry-run")) {
          lost.add(line);
        }
      } catch (CommandTranslator.UnsupportedCommandException e) {
        assertFalse(e.getMessage().isEmpty(), line);
      }
    }
    assertEquals(List.of(), lost);
    assertTrue(lines > 200, "the table was not found");
  }
}
