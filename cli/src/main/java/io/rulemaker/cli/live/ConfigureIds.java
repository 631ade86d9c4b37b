package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.model.Resource;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Configuration commands that address objects by ID alone. */
@Command(name = "configure")
final class ConfigureIds extends ClusterChangeCommand {
  /** The sections that {@code erase} keeps: nodes are cluster members, not just configuration. */
  private static final Set<String> KEPT = Set.of("nodes");

  @Command(
      name = "delete",
      description = {
        "Delete objects by ID. Also deletes constraints that refer to nothing else."
            + " Deleting a group or clone keeps the resources in it."
      })
  static int delete(
      @Mixin ChangeSession session, @Parameters(arity = "1..*", paramLabel = "ID") List<String> ids)
      throws CommandFailure {
    return session.change(
        (edit, state) -> {
          for (String id : ids) {
            NodeCommand.refuseMember(state, id);
            edit.delete(id);
          }
          return "deleted " + String.join(", ", ids);
        });
  }

  @Command(
      name = "rename",
      description = {
        "Change the ID of an object and all references to it.",
        "A resource must be stopped first, because the cluster treats it as a different"
            + " resource under its new ID."
      })
  static int rename(
      @Mixin ChangeSession session,
      @Parameters(index = "0", paramLabel = "ID") String id,
      @Parameters(index = "1", paramLabel = "NEW-ID") String fresh)
      throws CommandFailure {
    return session.change(
        (edit, state) -> {
          Resource resource = LiveSession.observe(state.cib()).named(id);
          Set<String> runs = resource == null ? Set.of() : ActiveNodes.of(resource).keySet();
          if (!runs.isEmpty() && !session.options.force) {
            throw new CommandFailure(
                ExitCodes.USAGE,
                "[%s] runs on %s: 'rulemaker resource stop %s --wait' first"
                    .formatted(id, String.join(", ", runs), id));
          }
          edit.rename(id, fresh);
          return id + " is called " + fresh;
        });
  }

  @Command(
      name = "set",
      description =
          "Change an existing value: 'set vip.ip 10.0.0.2', 'set vip.monitor.interval 20s'.")
  static int set(
      @Mixin ChangeSession session,
      @Parameters(index = "0", paramLabel = "ID.[OPERATION.]NAME") String path,
      @Parameters(index = "1", paramLabel = "VALUE") String value)
      throws CommandFailure {
    return session.change(
        (edit, state) -> {
          edit.value(path, value);
          return path + " is changed";
        });
  }

  @Command(
      name = "erase",
      description = "Delete everything except the nodes; needs --force if resources exist.")
  static int erase(@Mixin ChangeSession session) throws CommandFailure {
    return session.replace(
        "the configuration is empty",
        state -> {
          Element configuration = state.cib().copy().getOrCreateChild("configuration");
          for (Element section : configuration.children()) {
            if (!KEPT.contains(section.name())) {
              section.removeChildren(child -> true);
            }
          }
          return configuration;
        });
  }
}
