package io.rulemaker.cli.live;

import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.fence.FenceDeviceCoverage;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Node;
import io.rulemaker.fencing.DeviceActions;
import io.rulemaker.fencing.DeviceCheck;
import io.rulemaker.fencing.FenceAgents;
import io.rulemaker.fencing.FencingConfiguration;
import io.rulemaker.fencing.sbd.SbdPrecondition;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Commands for manual fencing and the fencing history. */
@picocli.CommandLine.Command(
    name = "fence",
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Show the fencing history, fence nodes, or confirm a node is down.",
    exitCodeList = {
      LiveExitCodes.DONE,
      LiveExitCodes.CONDITION_NOT_MET,
      LiveExitCodes.USAGE,
      LiveExitCodes.BAD_INPUT,
      LiveExitCodes.TEMPORARY,
      LiveExitCodes.DENIED,
      LiveExitCodes.NOT_CONNECTED,
      LiveExitCodes.NO_SUCH_THING,
      LiveExitCodes.UNSAFE
    })
final class FenceCommand {
  private static final Set<String> ACTIONS = Set.of("off", "reboot", "on");

  /** The delay in milliseconds between TERM and KILL for an agent that has timed out. */
  private static final long KILL_GRACE_MS = 5_000;

  /** How long the command waits for a new leader after the leader itself is fenced. */
  private static final int NEW_LEADER_TIMEOUT_SECONDS = 60;

  private static final long PAUSE_MS = 200;

  @picocli.CommandLine.Command(name = "history", description = "Show recent fencing operations.")
  static void history(
      @Mixin LiveSession session,
      @Mixin Output output,
      @Parameters(
              arity = "0..1",
              paramLabel = "NODE",
              description = "Show only operations on this node.")
          String node)
      throws CommandFailure {
    List<Reply.Fencing> fencings =
        session.state().fencings().stream()
            .filter(fencing -> node == null || node.equals(fencing.target()))
            .toList();
    output.show(
        session.console(),
        () -> fencings.forEach(fencing -> session.line(StatusText.line(fencing))),
        () -> fencings,
        () -> StatusDocuments.fencings(fencings));
  }

  @picocli.CommandLine.Command(
      name = "node",
      description = "Fence a node immediately, regardless of the policies.")
  static int node(
      @Mixin MutatingSession session,
      @Parameters(paramLabel = "NODE") String node,
      @Option(
              names = "--action",
              paramLabel = "ACTION",
              description =
                  "Fencing action: off, reboot or on (default: the fencing-action property).")
          String action)
      throws CommandFailure {
    return fence(session, node, action);
  }

  static int fence(MutatingSession session, String node, String action) throws CommandFailure {
    if (action != null && !ACTIONS.contains(action)) {
      throw new CommandFailure(
          ExitCodes.USAGE, "action [" + action + "] is none; write off, reboot or on");
    }
    Reply.State state = session.state();
    NodeCommand.requireNode(state, node);
    String wanted =
        action != null ? action : LiveSession.observe(state.cib()).options().fencingAction;
    Reply reply = session.ask(new Command.FenceNow(node, wanted));
    if (node.equals(state.leader())
        && reply instanceof Reply.Refused refused
        && refused.kind() == Reply.Kind.NO_LEADER) {
      awaitLeaderFencingResult(session, node, state.fencings());
    } else if (!(reply instanceof Reply.Done)) {
      throw LiveSession.refused(reply);
    }
    session.tell(node + " is fenced (" + wanted + ")");
    return ExitCodes.OK;
  }

  /**
   * Waits for the new leader to report the result of fencing the previous leader, which cannot
   * report it itself.
   *
   * @param before the fencing history before this request
   */
  private static void awaitLeaderFencingResult(
      LiveSession session, String node, List<Reply.Fencing> before) throws CommandFailure {
    long deadline = System.nanoTime() + NEW_LEADER_TIMEOUT_SECONDS * 1_000_000_000L;
    while (System.nanoTime() < deadline) {
      ConvergenceWaiter.pause(PAUSE_MS);
      for (Reply.Fencing fencing : session.state().fencings()) {
        if (!fencing.target().equals(node) || before.contains(fencing)) {
          continue;
        } else if (fencing.outcome().equals("done")) {
          return;
        } else if (fencing.outcome().equals("failed")) {
          throw new CommandFailure(
              ExitCodes.TEMPORARY, "[" + node + "] could not be fenced: " + fencing.detail());
        }
      }
    }
    throw new CommandFailure(
        ExitCodes.TEMPORARY,
        String.format(
            "[%s] was the leader, and the next one does not know the result after [%s] s;"
                + " 'rulemaker fence history %s' shows it later",
            node, NEW_LEADER_TIMEOUT_SECONDS, node));
  }

  @picocli.CommandLine.Command(
      name = "check",
      description = {
        "Verify the fence devices without fencing any node. Queries the power state of"
            + " every node through the devices that this host may use. 'status' shows the time"
            + " since the last successful check.",
        "Exits with 1 if fencing is disabled or a node cannot be fenced."
      })
  static int check(@Mixin LiveSession session) throws CommandFailure {
    Reply.State state = session.state();
    if (!session.isLocalMember()) {
      throw new CommandFailure(
          ExitCodes.USAGE, "devices are asked from the host of a member: run it there");
    }
    Cluster cluster = LiveSession.observe(state.cib());
    FencingConfiguration devices =
        FencingConfiguration.of(cluster, state.node(), session.console()::error);
    if (!cluster.fencingAvailable()) {
      throw new CommandFailure(ExitCodes.PROBLEM_FOUND, "no fence device is configured");
    }
    FenceDeviceCoverage reach = new FenceDeviceCoverage(cluster);
    boolean proven = true;
    try (ProcessRunner processes = new ProcessRunner(KILL_GRACE_MS, 1)) {
      SbdPrecondition sbd =
          new SbdPrecondition(
              processes,
              () ->
                  CompletableFuture.completedFuture(
                      new SbdPrecondition.ClusterState(state.cib(), cluster)));
      DeviceCheck check =
          new DeviceCheck(
              new FenceAgents(Path.of("/usr/sbin"), processes),
              () -> System.nanoTime() / 1_000_000,
              sbd);
      List<Node> nodes = cluster.nodes.stream().filter(node -> !node.isGuest()).toList();
      List<String> names = nodes.stream().map(node -> node.name).toList();
      for (Node node : nodes) {
        List<DeviceCheck.Answer> answers = check.ask(devices, node.name, node.online(), names);
        answers.forEach(answer -> session.line(line(node, answer)));
        boolean possible = !reach.isUnfenceable(node);
        boolean verified = possible && DeviceCheck.proves(devices, node.name, answers);
        // A host is usually banned from the device that fences it.
        boolean others = possible && answers.isEmpty() && node.name.equals(state.node());
        if (others) {
          session.line(node.name + ": its device is for the other hosts; check there, too");
        } else if (answers.isEmpty() || !possible) {
          session.line(
              node.name + ": NO DEVICE, " + describeUnreachable(state.node(), node, reach));
        } else if (!verified && answers.stream().anyMatch(DeviceCheck.Answer::proves)) {
          session.line(node.name + ": NOT VERIFIED: no fencing level has all its devices verified");
        }
        proven &= verified || others;
        if (node.online() && !answers.isEmpty()) {
          String value =
              verified
                  ? FenceVerificationHistory.value(LiveSession.nowSeconds(), state.cib())
                  : FenceVerificationHistory.failed(LiveSession.nowSeconds());
          Event proof =
              new Event.AttributeChanged(node.name, FenceVerificationHistory.ATTRIBUTE, value);
          LiveSession.expect(Reply.Done.class, session.ask(new Command.Happen(proof)));
        }
      }
    }
    List<SafetyWarning> warnings =
        SafetyWarning.of(state, cluster).stream()
            .filter(warning -> warning.kind() != SafetyWarning.Kind.DATA_DIRECTORY_UNWRITABLE)
            .toList();
    warnings.forEach(warning -> session.line(warning.line()));
    return proven && warnings.isEmpty() ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
  }

  private static String line(Node node, DeviceCheck.Answer answer) {
    String prefix = node.name + ": " + answer.device();
    boolean known = answer.power() != DeviceActions.Power.UNKNOWN;
    if (!answer.proves()) {
      return prefix + (known ? " IS NOT VERIFIED: " : " DOES NOT ANSWER: ") + answer.problem();
    }
    return known
        ? prefix + " answers, it is " + answer.power().name().toLowerCase(Locale.ROOT)
        : prefix + " answers; its agent cannot report the power state";
  }

  private static String describeUnreachable(String here, Node node, FenceDeviceCoverage reach) {
    return reach.isUnfenceable(node)
        ? "nothing can fence it: " + reach.remedy(node)
        : "none that " + here + " may use reaches it: check on another host, too";
  }

  @picocli.CommandLine.Command(
      name = "confirm",
      description = {
        "Confirm that a node is down, so that it is treated as fenced.",
        "Verify this first: if the node is still running, its resources will be active"
            + " twice and data will be lost."
      })
  static void confirm(
      @Mixin MutatingSession session,
      @Parameters(paramLabel = "NODE") String node,
      @Option(
              names = "--force",
              description = "Confirm that you have verified that the node is powered off.")
          boolean sure)
      throws CommandFailure {
    Reply.State state = session.state();
    NodeCommand.requireNode(state, node);
    if (!sure) {
      throw new CommandFailure(
          ExitCodes.UNSAFE,
          "if ["
              + node
              + "] still runs, its resources will run twice and data may be lost; make sure that it"
              + " is off, then say so with --force");
    }
    session.carryOut(new Command.ConfirmDown(node), node + " counts as fenced, on your word");
  }
}
