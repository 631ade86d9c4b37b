package io.rulemaker.cli.live;

import io.rulemaker.admin.FenceCheck;
import io.rulemaker.admin.FencingChanges;
import io.rulemaker.admin.change.ChangeListener;
import io.rulemaker.admin.status.FencingSection;
import io.rulemaker.admin.status.SafetyWarning;
import io.rulemaker.admin.status.StatusText;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.membership.Reply;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands for manual fencing and the fencing history. */
@Command(
    name = "fence",
    description = "Show the fencing history, fence nodes, or confirm that a node is down.")
public final class FenceCommand extends ClusterChangeCommand {

  @Command(name = "history", description = "Show recent fencing operations.")
  static void history(
      @Mixin LiveSession session,
      @Parameters(
              arity = "0..1",
              paramLabel = "NODE",
              description = "Show only the operations that targeted this node.")
          String node) {
    List<Reply.Fencing> fencings = session.admin().cluster().fencings(node);
    session.output.show(
        fencings,
        () -> fencings.forEach(fencing -> session.line(StatusText.line(fencing))),
        () -> FencingSection.xml(fencings));
  }

  @Command(name = "node", description = "Fence a node immediately, even if it is healthy.")
  static void node(
      @Mixin MutatingSession session,
      @Parameters(paramLabel = "NODE", description = "Node to fence.") String node,
      @Option(
              names = "--action",
              paramLabel = "ACTION",
              description =
                  "Fencing action: off, reboot or on (default: the stonith-action property).")
          String action) {
    session.apply(FencingChanges.fence(node, action));
  }

  @Command(
      name = "check",
      description = {
        "Verify the fence devices without fencing any node. Queries the power state of every node"
            + " through the devices that this host may use. 'rulemaker status' shows the time since the last"
            + " successful check.",
        "Exits with 1 if fencing is disabled or a node cannot be fenced."
      })
  static int check(@Mixin LiveSession session) {
    session.output.rejectXml();
    session.requireRunningCluster("fence check");
    ChangeListener warnings = ChangeListener.warnings(session.output.console::warn);
    FenceCheck check =
        session.admin().checkFencing(session.socket(), result -> print(session, result), warnings);
    session.output.show(check, check.warnings().stream().map(SafetyWarning::line).toList());
    return check.passed() ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
  }

  private static void print(LiveSession session, FenceCheck.NodeResult result) {
    result.findings().forEach(finding -> session.output.progress(result.node() + ": " + finding));
  }

  @Command(
      name = "confirm",
      description = {
        "Confirm that a node is down, so that it is treated as fenced.",
        "Verify this first: if the node is still running, this causes a split brain and can"
            + " lose data."
      })
  static void confirm(
      @Mixin MutatingSession session,
      @Parameters(
              paramLabel = "NODE",
              description = "Node that you have verified to be powered off.")
          String node,
      @Option(
              names = "--force",
              description =
                  "Acknowledge that you have checked that the node is powered off (required).")
          boolean force) {
    session.apply(FencingChanges.confirmDown(node), session.options().withForce(force));
  }
}
