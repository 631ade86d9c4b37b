package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.engine.admin.NameValueBlocks;
import io.rulemaker.engine.cib.Element;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows and sets cluster properties. */
@Command(
    name = "property",
    description = "Show and set cluster properties, such as stonith-enabled.")
final class PropertyCommand extends ClusterChangeCommand {

  @Command(
      name = "list",
      aliases = {"show", "get"},
      description =
          "Show the configured properties. Given a single name, print only its value, for"
              + " use in scripts.")
  static void list(
      @Mixin LiveSession session,
      @Mixin Output output,
      @Parameters(arity = "0..*", paramLabel = "NAME") List<String> names)
      throws CommandFailure {
    Element configuration = session.state().cib().child("configuration");
    Element options = configuration == null ? null : configuration.child("crm_config");
    Map<String, String> all =
        options == null ? Map.of() : NameValueBlocks.all(options, "cluster_property_set");
    NameValueArguments.show(session, output, "the cluster", all, names == null ? List.of() : names);
  }

  @Command(name = "set", description = "Set cluster properties.")
  static int set(
      @Mixin ChangeSession session,
      @Parameters(arity = "1..*", paramLabel = "NAME=VALUE") List<String> pairs)
      throws CommandFailure {
    Map<String, String> values = NameValueArguments.parse(pairs);
    return session.change(
        (edit, state) -> {
          values.forEach(edit::property);
          return "the cluster has " + NameValueArguments.text(values);
        });
  }

  @Command(name = "unset", description = "Remove cluster properties, restoring their defaults.")
  static int unset(
      @Mixin ChangeSession session,
      @Parameters(arity = "1..*", paramLabel = "NAME") List<String> names)
      throws CommandFailure {
    return session.change(
        (edit, state) -> {
          names.forEach(name -> edit.property(name, null));
          return "the cluster has no " + String.join(", no ", names);
        });
  }
}
