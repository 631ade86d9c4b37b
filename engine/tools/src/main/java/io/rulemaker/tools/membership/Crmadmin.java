package io.rulemaker.tools.membership;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.ConvergenceWaiter;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.membership.Reply;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import io.rulemaker.tools.common.NumericIds;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code crmadmin}: prints the leader, the configured nodes and the state of a controller. */
@CommandLine.Command(description = "Print the leader, the nodes or the state of a controller.")
public final class Crmadmin extends Tool {
  @Mixin final OutputOptions outputOptions = new OutputOptions();

  @Option(
      names = {"-q", "--quiet"},
      description = "Print only the requested name or state.")
  private boolean quiet;

  @Option(
      names = {"-B", "--bash-export"},
      description = "With --nodes, print the nodes as shell variable assignments.")
  private boolean export;

  @Option(
      names = {"-t", "--timeout"},
      paramLabel = "DURATION",
      description =
          "Wait at most this long for a leader (--dc-lookup) or for the node to respond"
              + " (--status).")
  private String timeout = "0";

  @Option(
      names = {"-V", "--verbose"},
      description = "Accepted for compatibility; there is no debug output.")
  boolean[] verbose;

  private long timeoutMs;

  public Crmadmin() {
    commands.add(
        "-S --status NODE", "Print the controller state of this node.", this::printController);
    commands.add(
        "-D --dc_lookup --dc-lookup",
        "Print the name of the leader (the Designated Controller).",
        none -> printLeader());
    commands.add("-P --pacemakerd", "Print the state of the node service.", none -> printService());
    commands.add(
        "-N --nodes [TYPES]",
        "Print the nodes of these types: all (default), cluster, guest, remote.",
        this::printNodes);
  }

  @Override
  protected String errorText(ToolException failure) {
    return "error: " + failure.getMessage();
  }

  @Override
  protected ExitStatus run() {
    timeoutMs =
        Durations.interval(timeout)
            .orElseThrow(() -> ExitStatus.USAGE.exception("Invalid timeout '%s'", timeout));
    if (!commands.run()) {
      throw ExitStatus.USAGE.exception("Must specify a command option");
    }
    return ExitStatus.OK;
  }

  /**
   * Returns the current cluster state. If a timeout is set, waits for a state that satisfies the
   * condition.
   */
  private Reply.State await(Predicate<Reply.State> condition) {
    if (timeoutMs == 0) {
      return call.live().admin().state();
    }
    Admin admin = call.live().admin().withTimeout(Duration.ofMillis(timeoutMs));
    Reply.State state = admin.state();
    if (condition.test(state)) {
      return state;
    }
    call.process().requireOwnProcess();
    int seconds = (int) Math.min(Integer.MAX_VALUE, (timeoutMs + 999) / 1000);
    if (!ConvergenceWaiter.poll(seconds, () -> condition.test(admin.state()))) {
      throw ExitStatus.TIMEOUT.exception(
          "No reply received from controller before timeout (%dms)", timeoutMs);
    }
    return admin.state();
  }

  private void printController(String requested) {
    Reply.State state =
        await(each -> each.members().stream().anyMatch(requested::equalsIgnoreCase));
    String node = KnownNode.canonicalName(state.cib(), requested);
    if (!state.members().contains(node)) {
      throw ExitStatus.DISCONNECT.exception("Node %s is not connected", node);
    }
    String name;
    if (state.leader() == null) {
      name = "S_ELECTION";
    } else if (!state.leader().equals(node)) {
      name = "S_NOT_DC";
    } else {
      name = state.settled() ? "S_IDLE" : "S_TRANSITION_ENGINE";
    }
    output.line(quiet ? name : "Controller on " + node + " in state " + name + ": ok");
    output.xml().add("crmd").set("node_name", node).set("state", name).set("result", "ok");
  }

  private void printLeader() {
    String leader = await(state -> state.leader() != null).leader();
    if (leader == null) {
      throw ExitStatus.TIMEOUT.exception("The cluster has no leader");
    }
    output.line(quiet ? leader : "Designated Controller is: " + leader);
    output.xml().add("dc").set("node_name", leader);
  }

  private void printService() {
    await(state -> true); // fails unless the service answers
    String now = output.times().iso(Cibs.nowSeconds());
    output.line(
        quiet
            ? "running"
            : "Status of pacemakerd: 'Pacemaker is running' (last updated " + now + ")");
    output
        .xml()
        .add("pacemakerd")
        .set("sys_from", "pacemakerd")
        .set("state", "running")
        .set("last_updated", now);
  }

  private void printNodes(String types) {
    List<KnownNode> nodes =
        KnownNode.configured(presentedCib()).stream()
            .filter(node -> types.isEmpty() || types.contains("all") || types.contains(node.type()))
            .toList();
    XmlNode list = output.xml().add("nodes");
    if (output.isFancy() && !nodes.isEmpty()) {
      output.line("nodes:");
    }
    for (KnownNode node : nodes) {
      output.line(line(node));
      list.add("node").set("type", node.type()).set("name", node.name()).set("id", node.id());
    }
    if (nodes.isEmpty() && !quiet) {
      output.line("No nodes configured");
    }
  }

  private String line(KnownNode node) {
    if (quiet) {
      return node.name();
    }
    return export
        ? "export %s=%s".formatted(node.name(), node.id())
        : "%s node: %s (%s)".formatted(node.type(), node.name(), node.id());
  }

  private Element presentedCib() {
    Element cib = call.admin().state().cib();
    return new NumericIds(cib).presented(cib);
  }
}
