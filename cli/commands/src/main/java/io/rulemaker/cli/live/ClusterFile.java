package io.rulemaker.cli.live;

import io.rulemaker.admin.agent.InstalledAgents;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.cli.console.Console;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Consumer;

/** Reads a cluster from a file that the user names: a CIB, crmsh statements or a pcs script. */
public final class ClusterFile {
  private ClusterFile() {}

  /** Reads the file, or standard input for {@code -}. Assumes the given status if it has none. */
  public static Element read(Path file, Status defaultStatus) throws CibException {
    Consumer<String> warnings = Console.standard()::warn;
    if (file.toString().equals("-")) {
      return ClusterReader.read(
          System.in, "standard input", defaultStatus, InstalledAgents::providersOf, warnings);
    }
    return file.toString().toLowerCase(Locale.ROOT).endsWith(".pcs")
        ? new PcsScript(file, "pcs").run(defaultStatus, warnings)
        : ClusterReader.read(file, defaultStatus, InstalledAgents::providersOf, warnings);
  }
}
