package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.CONDITION_NOT_MET;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.status.FenceVerificationHistory;
import io.rulemaker.admin.status.SafetyWarning;
import io.rulemaker.agents.AgentEnvironment;
import io.rulemaker.agents.AgentSettings;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.controller.WatchdogPromise;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.fencing.DeviceActions;
import io.rulemaker.fencing.DeviceCheck;
import io.rulemaker.fencing.FenceAgents;
import io.rulemaker.fencing.FencingConfiguration;
import io.rulemaker.fencing.sbd.SbdPrecondition;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Verifies the fence devices by querying the power state of every node, without fencing it. */
final class FenceChecker {
  /** The delay between SIGTERM and SIGKILL for an agent that has timed out. */
  private static final long KILL_GRACE_MS = 5_000;

  private FenceChecker() {}

  static FenceCheck run(
      ChangeContext context, Path socket, Consumer<FenceCheck.NodeResult> progress) {
    Reply.State state = context.state();
    if (!context.connection().isOnThisMachine()) {
      throw INVALID_ARGUMENT.exception(
          "Cannot check fence devices remotely. Run the command on a cluster member.");
    }
    Cluster cluster = Cibs.observe(state.cib());
    FencingConfiguration devices = FencingConfiguration.of(cluster, state.node(), context::warn);
    if (!cluster.fencingAvailable()) {
      throw CONDITION_NOT_MET.exception("No fence device is configured.");
    }
    FenceDeviceCoverage coverage = new FenceDeviceCoverage(cluster);
    List<Node> nodes = cluster.nodes.stream().filter(node -> !node.isGuest()).toList();
    List<String> names = nodes.stream().map(node -> node.name).toList();
    List<FenceCheck.NodeResult> results = new ArrayList<>();
    try (ProcessRunner processes = new ProcessRunner(KILL_GRACE_MS, 1)) {
      SbdPrecondition.ClusterState known =
          new SbdPrecondition.ClusterState(state.cib(), cluster, Set.of());
      DeviceCheck check =
          new DeviceCheck(
              new FenceAgents(
                  AgentSettings.FENCE_AGENTS, processes, AgentEnvironment.installedTools(socket)),
              () -> System.nanoTime() / 1_000_000,
              new SbdPrecondition(processes, () -> CompletableFuture.completedFuture(known)));
      for (Node node : nodes) {
        List<DeviceCheck.Answer> answers = check.ask(devices, node.name, node.online(), names);
        boolean verified =
            !coverage.isUnfenceable(node) && DeviceCheck.proves(devices, node.name, answers);
        FenceCheck.NodeResult result =
            devices.devices().isEmpty()
                ? watchdogResult(node.name, state)
                : result(node, answers, verified, coverage, state.node());
        results.add(result);
        progress.accept(result);
        if (node.online() && !answers.isEmpty()) {
          String value = FenceVerificationHistory.value(verified, Cibs.nowSeconds(), state.cib());
          NodeChanges.setTransient(
              context,
              node.name,
              FenceVerificationHistory.ATTRIBUTE,
              value,
              "Recorded the check of " + node.name);
        }
      }
    }
    List<SafetyWarning> warnings =
        SafetyWarning.of(state, cluster).stream()
            .filter(warning -> warning.kind() != SafetyWarning.Kind.DATA_DIRECTORY_UNWRITABLE)
            .filter(warning -> warning.kind() != SafetyWarning.Kind.MONITOR_OVERDUE)
            .toList();
    boolean passed = warnings.isEmpty() && results.stream().allMatch(FenceCheck.NodeResult::passed);
    return new FenceCheck(passed, results, warnings);
  }

  /** Checks a node of a cluster that has no devices and relies on watchdogs alone. */
  private static FenceCheck.NodeResult watchdogResult(String node, Reply.State state) {
    boolean armed =
        NodeState.privateValues(state.cib(), WatchdogPromise.ATTRIBUTE).containsKey(node);
    String finding =
        armed
            ? "its watchdog is armed; test it with 'rulemaker fence node " + node + "'"
            : "NO WATCHDOG is armed: run 'rulemaker cluster watchdog enable', or configure"
                + " a fence device";
    return new FenceCheck.NodeResult(node, armed, List.of(finding));
  }

  private static FenceCheck.NodeResult result(
      Node node,
      List<DeviceCheck.Answer> answers,
      boolean verified,
      FenceDeviceCoverage coverage,
      String localNode) {
    List<String> findings = new ArrayList<>(answers.stream().map(FenceChecker::describe).toList());
    boolean passed = verified;
    if (coverage.isUnfenceable(node)) {
      findings.add("NO DEVICE can fence it: " + coverage.remedy(node));
    } else if (answers.isEmpty() && node.name.equals(localNode)) {
      // This is not a failure: a node is usually banned from running the device that fences it.
      findings.add("only other hosts can use its device; run the check there too");
      passed = true;
    } else if (answers.isEmpty()) {
      findings.add(
          "NO DEVICE for it can be used from " + localNode + "; run the check on another host too");
    } else if (!verified && answers.stream().anyMatch(DeviceCheck.Answer::proves)) {
      findings.add("NOT VERIFIED: no fencing level has all its devices verified");
    }
    return new FenceCheck.NodeResult(node.name, passed, findings);
  }

  private static String describe(DeviceCheck.Answer answer) {
    boolean known = answer.power() != DeviceActions.Power.UNKNOWN;
    if (!answer.proves()) {
      return answer.device()
          + (known ? " IS NOT VERIFIED: " : " DOES NOT RESPOND: ")
          + answer.problem();
    }
    return answer.device()
        + " responds; "
        + (known
            ? "power is " + answer.power().name().toLowerCase(Locale.ROOT)
            : "its agent cannot report the power state");
  }
}
