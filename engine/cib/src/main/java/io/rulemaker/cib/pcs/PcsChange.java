package io.rulemaker.cib.pcs;

import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.util.List;

/** Applies pcs commands to a configuration. New elements get the same IDs as in pcs. */
public final class PcsChange {
  private PcsChange() {}

  /**
   * Applies a command.
   *
   * @param words the arguments after {@code pcs}, such as {@code resource create …}, {@code
   *     constraint order …} or {@code stonith create …}
   * @return a description of the change, for operators
   * @throws EditException if the command is invalid; the message is one line for the operator
   */
  public static String apply(ConfigurationEdit edit, List<String> words) throws EditException {
    PcsArguments arguments = new PcsArguments(words);
    String description = execute(edit, arguments);
    arguments.requireAllUsed();
    return description;
  }

  private static String execute(ConfigurationEdit edit, PcsArguments arguments)
      throws EditException {
    return switch (arguments.verb("resource", "stonith", "constraint", "alert", "acl", "tag")) {
      case "resource" -> new PcsResources(edit, arguments, false).execute();
      case "stonith" -> new PcsResources(edit, arguments, true).execute();
      case "constraint" -> new PcsConstraints(edit, arguments).execute();
      case "alert" -> new PcsAlerts(edit, arguments).execute();
      case "acl" -> new PcsAcls(edit, arguments).execute();
      default -> new PcsTags(edit, arguments).execute();
    };
  }
}
