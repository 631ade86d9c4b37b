package io.rulemaker.fencing;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rulemaker.agents.AgentEnvironment;
import io.rulemaker.agents.ResolvedSecrets;
import io.rulemaker.agents.SecretStore;
import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.metadata.MetadataException;
import io.rulemaker.agents.metadata.MetadataReader;
import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.ProcessSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs the fence agents installed on this machine. Parameters are passed as {@code name=value}
 * lines on standard input, so that passwords do not appear in the process list. For cluster-glue
 * plugins, see {@link GlueAgents}.
 */
public final class FenceAgents {
  private static final long METADATA_TIMEOUT_MS = 10_000;

  private final Path directory;
  private final AgentHost host;
  private final SecretStore store;
  private final Map<String, String> variables;
  private final Map<String, AgentMetadata> known = new ConcurrentHashMap<>();

  /** Creates an instance for the agents in a local directory, usually {@code /usr/sbin}. */
  public FenceAgents(Path directory, ProcessRunner processes) {
    this(directory, processes, Map.of());
  }

  /** Creates an instance whose agents get additional environment variables. */
  public FenceAgents(Path directory, ProcessRunner processes, Map<String, String> additions) {
    this(directory, new LocalAgentHost(processes), SecretStore.standard().timeLimited(), additions);
  }

  /**
   * Creates an instance for the agents in a directory on a simulated host, on which every secret
   * exists.
   */
  public FenceAgents(Path directory, AgentHost host) {
    this(directory, host, name -> "simulated secret", Map.of());
  }

  FenceAgents(Path directory, AgentHost host, SecretStore store, Map<String, String> additions) {
    this.variables = AgentEnvironment.fence(additions);
    this.store = store;
    this.directory = directory;
    this.host = host;
  }

  public boolean has(String agent) {
    if (GlueAgents.isPlugin(agent)) {
      return host.isProgram(directory.resolve(GlueAgents.PROGRAM))
          && GlueAgents.isInstalled(agent, host);
    }
    return isName(agent) && host.isProgram(directory.resolve(agent));
  }

  /**
   * Returns whether a resource type can name a fence agent. Their directory also contains programs
   * such as {@code poweroff}, and a few with the agents' prefix, which must never run.
   */
  public static boolean isName(String agent) {
    return GlueAgents.isPlugin(agent)
        || agent.matches("fence_(?!(ack_manual|node|tool|virtd)$)[A-Za-z0-9_.-]+");
  }

  /** Returns the command line with which an agent in a directory prints its metadata. */
  public static List<String> metadataCommand(Path directory, String agent) {
    if (!GlueAgents.isPlugin(agent)) {
      return List.of(directory.resolve(agent).toString(), "-o", "metadata");
    }
    List<String> command = new ArrayList<>(GlueAgents.arguments(agent, "metadata", null));
    command.add(0, directory.resolve(GlueAgents.PROGRAM).toString());
    return command;
  }

  /**
   * Returns an agent's metadata, which is cached after the first successful read.
   *
   * @return a future that fails with a {@link MetadataException} if the agent prints no valid
   *     metadata
   */
  public CompletableFuture<AgentMetadata> metadata(String agent) {
    AgentMetadata cached = known.get(agent);
    if (cached != null) {
      return completedFuture(cached);
    }
    CompletableFuture<AgentMetadata> answer = new CompletableFuture<>();
    run(agent, "metadata", Map.of(), METADATA_TIMEOUT_MS)
        .thenAccept(
            outcome -> {
              try {
                AgentMetadata printed = MetadataReader.read(agent, outcome.output());
                AgentMetadata metadata =
                    GlueAgents.isPlugin(agent) ? GlueAgents.withFenceActions(printed) : printed;
                known.put(agent, metadata);
                answer.complete(metadata);
              } catch (MetadataException e) {
                answer.completeExceptionally(e);
              }
            });
    return answer;
  }

  /** Returns a future that completes after a delay on the agents' host. */
  CompletableFuture<Void> sleep(long delayMs) {
    return host.sleep(delayMs);
  }

  /** Runs an action of an agent such as {@code fence_ipmilan}, and kills it after the timeout. */
  CompletableFuture<ProcessOutcome> run(
      String agent, String action, Map<String, String> parameters, long timeoutMs) {
    if (!has(agent)) {
      return notStarted("fence agent '" + agent + "' is not installed on this node");
    }
    ResolvedSecrets secrets = new ResolvedSecrets(store);
    Map<String, String> resolved = secrets.resolve(parameters);
    if (secrets.problem().isPresent()) {
      return notStarted(secrets.problem().get());
    }
    // Do not redact standard output: it is parsed, and a plug name may equal a password.
    return runResolved(agent, action, resolved, timeoutMs)
        .thenApply(outcome -> outcome.withText(outcome.output(), secrets.redact(outcome.errors())));
  }

  private CompletableFuture<ProcessOutcome> runResolved(
      String agent, String action, Map<String, String> parameters, long timeoutMs) {
    if (GlueAgents.isPlugin(agent)) {
      return runPlugin(agent, action, parameters, timeoutMs);
    }
    List<String> command = List.of(directory.resolve(agent).toString());
    return run(new ProcessSpec(command, variables, input(action, parameters), timeoutMs));
  }

  private CompletableFuture<ProcessOutcome> runPlugin(
      String plugin, String action, Map<String, String> parameters, long timeoutMs) {
    List<String> command =
        new ArrayList<>(List.of(directory.resolve(GlueAgents.PROGRAM).toString()));
    if (!command.addAll(GlueAgents.arguments(plugin, action, parameters.get("nodename")))) {
      return notStarted("fence agent '" + plugin + "' has no action '" + action + "'");
    }
    Map<String, String> environment = new TreeMap<>(parameters);
    environment.keySet().removeIf(name -> name.contains("="));
    environment.putAll(variables);
    return run(new ProcessSpec(command, environment, "", timeoutMs));
  }

  private CompletableFuture<ProcessOutcome> run(ProcessSpec spec) {
    CompletableFuture<ProcessOutcome> answer = new CompletableFuture<>();
    host.run(spec, answer::complete);
    return answer;
  }

  private static CompletableFuture<ProcessOutcome> notStarted(String reason) {
    return completedFuture(ProcessOutcome.notStarted(reason));
  }

  private static String input(String action, Map<String, String> parameters) {
    StringBuilder input = new StringBuilder();
    for (String name : new TreeSet<>(parameters.keySet())) {
      String line = name + "=" + parameters.get(name);
      // A line break would inject a parameter that the operator did not configure.
      boolean singleLine = !line.contains("\n") && !line.contains("\r");
      if (singleLine && !name.equals("action") && !name.contains("=")) {
        input.append(line).append('\n');
      }
    }
    return input.append("action=").append(action).append('\n').toString();
  }
}
