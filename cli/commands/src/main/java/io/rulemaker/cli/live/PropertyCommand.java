package io.rulemaker.cli.live;

import io.rulemaker.admin.ConfigurationChanges;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows and sets cluster properties. */
@Command(
    name = "property",
    description = "Show and set cluster properties, such as stonith-enabled.")
public final class PropertyCommand extends ClusterChangeCommand {

  @Command(
      name = "list",
      aliases = {"show", "get"},
      description =
          "Show the configured properties. Given a single name, print only its value, for use in"
              + " scripts.")
  static void list(
      @Mixin LiveSession session,
      @Parameters(
              arity = "0..*",
              paramLabel = "NAME",
              description = "Properties to show (default: all).")
          List<String> names) {
    Arguments.show(session, names, session.admin().configuration()::properties);
  }

  @Command(name = "set", description = "Set cluster properties.")
  static void set(
      @Mixin ChangeSession session,
      @Parameters(
              arity = "1..*",
              paramLabel = "NAME=VALUE",
              description = "Properties and their new values, such as maintenance-mode=true.")
          List<String> pairs) {
    session.apply(ConfigurationChanges.setProperties(Arguments.parse(pairs)));
  }

  @Command(name = "unset", description = "Remove cluster properties, restoring their defaults.")
  static void unset(
      @Mixin ChangeSession session,
      @Parameters(arity = "1..*", paramLabel = "NAME", description = "Properties to remove.")
          List<String> names) {
    Map<String, String> values = new LinkedHashMap<>();
    names.forEach(name -> values.put(name, null));
    session.apply(ConfigurationChanges.setProperties(values));
  }
}
