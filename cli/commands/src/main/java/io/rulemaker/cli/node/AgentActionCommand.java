package io.rulemaker.cli.node;

import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;
import static io.rulemaker.admin.common.AdminException.Kind.UNCONFIRMED;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.agents.AgentDispatcher;
import io.rulemaker.agents.AgentSettings;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.SocketConnection;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.node.tools.AgentTools;
import io.rulemaker.scheduler.config.OperationSettings;
import io.rulemaker.scheduler.graph.ActionAttributes;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs one agent action manually, with the parameters that the cluster would use. */
@Command(
    name = "action",
    description =
        "Run one action of a resource's agent on this host. Uses the parameters that the cluster"
            + " would pass and shows the agent's output. The cluster is not notified, so unmanage"
            + " the resource before running an action that starts or stops it.",
    exitCodeListHeading = "%nExit codes, in addition to those of the agent:%n",
    exitCodeList = {
      "64:invalid option or argument",
      "78:node.yaml is invalid",
      "102:cannot connect to the node service",
      "105:resource not found",
      "107:the resource is managed by the cluster; use --force to override"
    })
public final class AgentActionCommand implements Callable<Integer> {
  private static final Set<String> READ_ONLY_ACTIONS =
      Set.of("monitor", "validate-all", "meta-data");
  private static final long KILL_GRACE_MS = 5_000;

  @Mixin private Output output;

  @Parameters(
      index = "0",
      paramLabel = "RESOURCE",
      description = "ID of the primitive resource whose agent to run.")
  private String id;

  @Parameters(
      index = "1",
      paramLabel = "ACTION",
      description = "Action to run: start, stop, monitor, promote, demote, validate-all and so on.")
  private String task;

  @Option(names = "--trace", description = "Show each command that the agent's script executes.")
  private boolean trace;

  @Option(
      names = "--force",
      description = "Run the action even if the cluster manages the resource.")
  private boolean force;

  @Mixin private NodeConfigOption nodeConfig;

  @Override
  public Integer call() throws CommandFailure, IOException {
    output.rejectXml();
    NodeConfig config = nodeConfig.read();
    Cluster cluster = Cibs.observe(state(config).cib());
    if (!(cluster.named(id) instanceof Primitive primitive)) {
      throw NOT_FOUND.exception("Primitive resource '%s' not found.", id);
    }
    if (!READ_ONLY_ACTIONS.contains(task) && primitive.config.managed() && !force) {
      throw UNCONFIRMED.exception(
          "The cluster manages '%1$s' and would undo this action. First run 'rulemaker resource"
              + " unmanage %1$s'.",
          id);
    }
    try (ProcessRunner processes = new ProcessRunner(KILL_GRACE_MS, 1);
        NodeTimers timers = new NodeTimers(1)) {
      Path traceFile = Files.createTempFile("trace", "");
      Map<String, String> environment =
          new HashMap<>(AgentTools.environment(config.data().resolve(AgentTools.DIRECTORY)));
      CompletableFuture<OperationResult> done = new CompletableFuture<>();
      new AgentDispatcher(AgentSettings.standard().withEnvironment(environment), processes, timers)
          .perform(request(cluster, primitive, config.node(), traceFile), done::complete);
      OperationResult result = done.join();
      String traced = Files.readString(traceFile);
      Stream.concat(result.output().lines(), traced.lines()).forEach(output::progress);
      Files.delete(traceFile);
      String reason = result.exitReason().isEmpty() ? "" : ": " + result.exitReason();
      output.progress(
          "%s %s: exit code %d after %d ms%s"
              .formatted(id, task, result.exitCode(), result.execTimeMs(), reason));
      output.show(Map.of("result", result, "trace", traced));
      return result.exitCode();
    }
  }

  OperationRequest request(Cluster cluster, Primitive primitive, String node, Path traceFile) {
    Node here = cluster.nodes.named(node);
    Map<String, String> parameters =
        new HashMap<>(io.rulemaker.scheduler.config.Parameters.of(cluster, primitive, here));
    var definition = OperationSettings.find(primitive, task, 0, true);
    parameters.putAll(OperationSettings.parameters(cluster, definition, here));
    if (trace) {
      parameters.put("trace_ra", "1");
      parameters.put("trace_file", traceFile.toString());
    }

    Map<String, String> meta =
        ActionAttributes.meta(
            OperationSettings.meta(cluster, primitive, definition, task, 0), primitive, here);
    String timeout = meta.getOrDefault("timeout", "");
    long timeoutMs =
        timeout.matches("\\d{1,15}")
            ? Long.parseLong(timeout)
            : OperationRequest.DEFAULT_TIMEOUT_MS;
    var configured = primitive.config.agent();
    AgentId agent = new AgentId(configured.agentClass(), configured.provider(), configured.type());
    return new OperationRequest(primitive.id, agent, task, 0, node, parameters, meta, timeoutMs, 0);
  }

  private static Reply.State state(NodeConfig config) {
    try (LiveConnection member = new SocketConnection(config.socket())) {
      return member.state();
    }
  }
}
