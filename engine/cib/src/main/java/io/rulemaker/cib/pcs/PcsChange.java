package io.rulemaker.cib.pcs;

import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.util.List;

/**
 * Applies configuration changes written as pcs commands, using the existing edit operations and
 * statements. New elements get the same ids that pcs would assign.
 */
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
    PcsArguments left = new PcsArguments(words);
    String subject = left.next("resource, stonith, constraint, alert, acl or tag");
    return switch (subject) {
      case "resource" -> new PcsResources(edit, left, false).execute();
      case "stonith" -> new PcsResources(edit, left, true).execute();
      case "constraint" -> new PcsConstraints(edit, left).execute();
      case "alert" -> new PcsAlerts(edit, left).execute();
      case "acl" -> new PcsAcls(edit, left).execute();
      case "tag" -> new PcsTags(edit, left).execute();
      default ->
          throw new EditException(
              "unknown command ["
                  + subject
                  + "]; expected resource, stonith, constraint, alert, acl or tag");
    };
  }
}
