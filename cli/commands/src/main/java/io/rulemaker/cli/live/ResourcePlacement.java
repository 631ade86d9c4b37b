package io.rulemaker.cli.live;

import io.rulemaker.admin.ResourceChanges;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that move and ban resources. */
@Command(name = "resource")
public final class ResourcePlacement extends ClusterChangeCommand {

  @Command(
      name = "move",
      description = {
        "Move a resource to a node, or away from its current node.",
        "Creates the location constraint cli-prefer-RESOURCE. Without NODE, bans the"
            + " resource from its current node instead. The constraint remains until"
            + " --lifetime expires or 'resource clear' removes it."
      })
  static void move(@Mixin ChangeSession session, @Mixin Target target) {
    session.apply(ResourceChanges.move(target.id, target.node, target.lifetime, target.promoted));
  }

  @Command(
      name = "ban",
      description = {
        "Ban a resource from a node (default: its current node).",
        "Creates the location constraint cli-ban-RESOURCE-on-NODE, which remains until --lifetime"
            + " expires or 'resource clear' removes it."
      })
  static void ban(@Mixin ChangeSession session, @Mixin Target target) {
    session.apply(ResourceChanges.ban(target.id, target.node, target.lifetime, target.promoted));
  }

  @Command(
      name = "clear",
      aliases = "unmove",
      description = "Remove the constraints created by 'move' and 'ban'.")
  static void clear(
      @Mixin ChangeSession session,
      @Parameters(index = "0", paramLabel = "RESOURCE", description = "ID of the resource.")
          String id,
      @Parameters(
              index = "1",
              arity = "0..1",
              paramLabel = "NODE",
              description = "Remove only the constraints for NODE.")
          String node,
      @Option(
              names = "--expired",
              description = "Remove only the constraints whose --lifetime has expired.")
          boolean expired) {
    session.apply(ResourceChanges.clear(id, node, expired));
  }

  static final class Target {
    @Parameters(index = "0", paramLabel = "RESOURCE", description = "ID of the resource.")
    private String id;

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "NODE",
        description = "Node to move the resource to, or to ban it from.")
    private String node;

    @Option(
        names = {"-u", "--lifetime"},
        paramLabel = "DURATION",
        description =
            "Expire the constraint after an ISO 8601 duration, such as PT1H (default: never).")
    private String lifetime;

    @Option(
        names = {"--promoted", "--master"},
        description = "Move or ban only the promoted role of a promotable clone.")
    private boolean promoted;
  }
}
