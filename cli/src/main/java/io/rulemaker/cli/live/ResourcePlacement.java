package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.admin.MoveTarget;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.model.Resource;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Commands that move and ban resources, using the location constraints that other tools also
 * recognize (L-39).
 */
@Command(name = "resource")
final class ResourcePlacement extends ClusterChangeCommand {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  @Command(
      name = "move",
      description = {
        "Move a resource to a node, or away from its current node.",
        "The resulting INFINITY preference (cli-prefer-RESOURCE) or ban remains until"
            + " 'clear' removes it."
      })
  static int move(
      @Mixin ChangeSession session,
      @Parameters(index = "0", paramLabel = "RESOURCE") String id,
      @Parameters(index = "1", arity = "0..1", paramLabel = "NODE") String node,
      @Option(
              names = {"-u", "--lifetime"},
              paramLabel = "PT1H",
              description = "Expire the constraint after this duration.")
          String lifetime,
      @Option(
              names = {"--promoted", "--master"},
              description = "Move only the promoted instance.")
          boolean promoted)
      throws CommandFailure {
    String until = until(lifetime);
    return session.change(
        (edit, state) -> {
          if (node != null) {
            rejectIfAlreadyOnNode(state.cib(), id, node, promoted);
            edit.move(id, new MoveTarget(node, role(promoted), until));
            return id + " prefers " + node + until(" until ", until, id);
          }
          List<String> left = current(state.cib(), id, promoted);
          for (String current : left) {
            edit.ban(id, new MoveTarget(current, role(promoted), until));
          }
          return id + " moves away from " + left + until(" until ", until, id);
        });
  }

  private static void rejectIfAlreadyOnNode(Element cib, String id, String node, boolean promoted)
      throws CommandFailure {
    Resource resource = ActiveNodes.find(LiveSession.observe(cib), id);
    boolean there =
        resource != null
            && ActiveNodes.of(resource).size() == 1
            && ActiveNodes.runsOn(resource, node, promoted);
    if (there) {
      throw new CommandFailure(
          ExitCodes.EXISTS,
          id + " runs on [" + node + "] already; to keep it there, give it a location constraint");
    }
  }

  @Command(
      name = "ban",
      description = {
        "Ban a resource from a node (default: its current node).",
        "The constraint (cli-ban-RESOURCE-on-NODE) remains until 'clear' removes it."
      })
  static int ban(
      @Mixin ChangeSession session,
      @Parameters(index = "0", paramLabel = "RESOURCE") String id,
      @Parameters(index = "1", arity = "0..1", paramLabel = "NODE") String node,
      @Option(
              names = {"-u", "--lifetime"},
              paramLabel = "PT1H",
              description = "Expire the constraint after this duration.")
          String lifetime,
      @Option(
              names = {"--promoted", "--master"},
              description = "Ban only the promoted role.")
          boolean promoted)
      throws CommandFailure {
    String until = until(lifetime);
    return session.change(
        (edit, state) -> {
          List<String> nodes = node == null ? current(state.cib(), id, promoted) : List.of(node);
          for (String banned : nodes) {
            edit.ban(id, new MoveTarget(banned, role(promoted), until));
          }
          return id
              + (promoted ? " is not promoted on " : " is banned from ")
              + String.join(", ", nodes)
              + until(" until ", until, id);
        });
  }

  @Command(
      name = "clear",
      aliases = "unmove",
      description = "Remove the constraints created by 'move' and 'ban'.")
  static int clear(
      @Mixin ChangeSession session,
      @Parameters(index = "0", paramLabel = "RESOURCE") String id,
      @Parameters(
              index = "1",
              arity = "0..1",
              paramLabel = "NODE",
              description = "Remove only the constraints for this node.")
          String node,
      @Option(names = "--expired", description = "Remove only expired constraints.")
          boolean expired)
      throws CommandFailure {
    String expiredAt = expired ? TIME.format(Instant.now()) : null;
    return session.change(
        (edit, state) -> {
          List<String> ids = edit.clear(id, node, expiredAt);
          return ids.isEmpty()
              ? "moves and bans of " + id
              : "taken back: " + String.join(", ", ids);
        });
  }

  private static String role(boolean promoted) {
    return promoted ? "Promoted" : "Started";
  }

  /** Returns the node where a resource is active; fails unless there is exactly one. */
  private static List<String> current(Element cib, String id, boolean promoted)
      throws CommandFailure {
    Resource resource = ActiveNodes.require(LiveSession.observe(cib), id);
    List<String> nodes =
        promoted
            ? ActiveNodes.promotedOn(resource)
            : new ArrayList<>(ActiveNodes.of(resource).keySet());
    if (nodes.size() != 1) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          id + (promoted ? " is promoted on " : " runs on ") + nodes + "; name the node meant");
    }
    return nodes;
  }

  private static String until(String before, String until, String id) {
    return until == null ? " until 'rulemaker resource clear " + id + "'" : before + until;
  }

  /** Returns the expiry time for a lifetime that starts now, or null if no lifetime is given. */
  static String until(String lifetime) throws CommandFailure {
    if (lifetime == null) {
      return null;
    }
    try {
      int time = lifetime.indexOf('T');
      String days = time < 0 ? lifetime : lifetime.substring(0, time);
      ZonedDateTime end = ZonedDateTime.now(ZoneOffset.UTC);
      if (days.length() > 1) {
        end = end.plus(Period.parse(days));
      }
      if (time >= 0) {
        end = end.plus(Duration.parse("P" + lifetime.substring(time)));
      }
      return TIME.format(end);
    } catch (DateTimeException e) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "lifetime [" + lifetime + "] is no duration; write PT30M, PT8H or P2D, for example",
          e);
    }
  }
}
