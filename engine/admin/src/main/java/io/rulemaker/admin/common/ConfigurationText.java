package io.rulemaker.admin.common;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshPrinter;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.List;
import java.util.TreeMap;

/** The text in which configurations are compared. It omits generated IDs. */
public final class ConfigurationText {
  private ConfigurationText() {}

  /**
   * Returns a configuration as crmsh statements, followed by its policies, its integrations and its
   * console settings. Integration secrets are redacted, and token hashes are omitted.
   */
  public static String of(Element configuration) {
    Element cib = asCib(configuration);
    StringBuilder text = new StringBuilder(new CrmshPrinter(configuration).all());
    for (PolicySource policy : ConfiguredPolicies.of(cib)) {
      text.append("policy ").append(policy.file()).append('\n');
      policy.text().lines().forEach(line -> text.append(line).append('\n'));
    }
    for (Integration integration : Integration.of(cib)) {
      text.append("integration " + integration.id() + " " + integration.kind().text());
      new TreeMap<>(integration.parameters())
          .forEach((name, value) -> text.append(" " + name + "=" + Secrets.shown(name, value)));
      text.append('\n');
    }
    appendConsole(text, ConsoleSettings.of(configuration));
    return text.toString();
  }

  /** Returns the lines of the unified diff of two configurations, with secrets redacted. */
  public static List<String> diff(Element before, Element after) {
    Secrets secrets = new Secrets();
    secrets.learn(before);
    secrets.learn(after);
    String diff = TextDifference.between("current", of(before), "new", of(after));
    // Keep the diff marker out of redaction: "-property" would be mistaken for a password option.
    return diff.lines().map(line -> line.charAt(0) + secrets.without(line.substring(1))).toList();
  }

  /** Returns whether two configurations differ at most in generated IDs and empty elements. */
  public static boolean isEquivalent(Element left, Element right) {
    return of(left).equals(of(right))
        && Integration.of(asCib(left)).equals(Integration.of(asCib(right)));
  }

  private static void appendConsole(StringBuilder text, ConsoleSettings console) {
    if (console.port() != ConsoleSettings.DISABLED) {
      text.append("console port=" + console.port() + "\n");
    }
    console
        .users()
        .forEach(
            (name, user) -> text.append("console user " + name + " role=" + user.role() + "\n"));
  }

  private static Element asCib(Element configuration) {
    return Cibs.with(new Element("cib"), configuration);
  }
}
