package io.rulemaker.cli.node;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.agents.AgentExecutor;
import io.rulemaker.agents.AgentSettings;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.SocketConnection;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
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
    mixinStandardHelpOptions = true,
    description = {
      "Run one action of a resource's agent on this host. Uses the parameters that"
          + " the cluster would pass and shows the agent's output. The cluster is not"
          + " notified, so unmanage the resource before running an action that starts or"
          + " stops it."
    },
    exitCodeListHeading = "%nExit codes: the agent's exit code, or%n",
    exitCodeList = {
      "64:invalid option or argument",
      "78:node.yaml is invalid",
      "102:cannot connect to the node service",
      "105:resource not found",
      "107:the resource is managed by the cluster; use --force to override"
    })
public final class AgentActionCommand implements Callable<Integer> {
  private static final Set<String> HARMLESS = Set.of("monitor", "validate-all", "meta-data");
  private static final long KILL_GRACE_MS = 5_000;

  @Mixin private Output output;

  @Parameters(index = "0", paramLabel = "RESOURCE")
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

  @Option(
      names = "--config",
      paramLabel = "FILE",
      defaultValue = "/etc/rulemaker/node.yaml",
      description = "Configuration file of this node (default: ${DEFAULT-VALUE}).")
  private Path file;

  @Override
  public Integer call() throws CommandFailure {
    output.rejectXml();
    NodeConfig config = NodeConfigReader.read(file);
    Cluster cluster = Cibs.observe(state(config).cib());
    if (!(cluster.named(id) instanceof Primitive primitive)) {
      throw new CommandFailure(
          ExitCodes.NO_SUCH_THING, "primitive resource [" + id + "] not found");
    }
    if (!HARMLESS.contains(task) && primitive.config.managed() && !force) {
      throw new CommandFailure(
          ExitCodes.UNSAFE,
          ("the cluster manages [%s] and would undo this action; first run: rulemaker"
                  + " resource unmanage %s")
              .formatted(id, id));
    }
    try (ProcessRunner processes = new ProcessRunner(KILL_GRACE_MS, 1);
        NodeTimers timers = new NodeTimers(1)) {
      Path lines = Files.createTempFile("trace", "");
      Map<String, String> environment =
          new HashMap<>(AgentTools.environment(config.data().resolve(AgentTools.DIRECTORY)));
      CompletableFuture<OperationResult> done = new CompletableFuture<>();
      new AgentExecutor(AgentSettings.standard().withEnvironment(environment), processes, timers)
          .perform(request(cluster, primitive, config.node(), lines), done::complete);
      OperationResult result = done.join();
      String traced = Files.readString(lines);
      Stream.concat(result.output().lines(), traced.lines()).forEach(output::progress);
      Files.delete(lines);
      output.progress(
          "%s %s: exit code %d after %d ms%s"
              .formatted(
                  id,
                  task,
                  result.exitCode(),
                  result.execTimeMs(),
                  result.exitReason().isEmpty() ? "" : ": " + result.exitReason()));
      output.show(Map.of("result", result, "trace", traced));
      return result.exitCode();
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.CANNOT_WRITE, "cannot write: " + e.getMessage(), e);
    }
  }

  OperationRequest request(Cluster cluster, Primitive primitive, String node, Path lines) {
    Node here = cluster.nodes.named(node);
    Map<String, String> parameters =
        new HashMap<>(io.rulemaker.scheduler.config.Parameters.of(cluster, primitive, here));
    var definition = OperationSettings.find(primitive, task, 0, true);
    parameters.putAll(OperationSettings.parameters(cluster, primitive, definition, here));
    if (trace) {
      parameters.put("trace_ra", "1");
      parameters.put("trace_file", lines.toString());
    }
    long timeoutMs = OperationRequest.DEFAULT_TIMEOUT_MS;
    Map<String, String> meta =
        ActionAttributes.meta(
            OperationSettings.meta(cluster, primitive, definition, task, 0), primitive, here);
    String timeout = meta.get("timeout");
    if (timeout != null && timeout.matches("\\d{1,15}")) {
      timeoutMs = Long.parseLong(timeout);
    }
    AgentId agent =
        new AgentId(
            primitive.config.agent().agentClass(),
            primitive.config.agent().provider(),
            primitive.config.agent().type());
    return new OperationRequest(primitive.id, agent, task, 0, node, parameters, meta, timeoutMs, 0);
  }

  private static Reply.State state(NodeConfig config) {
    try (LiveConnection member = new SocketConnection(config.socket())) {
      return new Admin(member, Caller.local()).state();
    }
  }
}
