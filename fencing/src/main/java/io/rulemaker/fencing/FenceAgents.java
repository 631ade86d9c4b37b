package io.rulemaker.fencing;

import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.metadata.MetadataException;
import io.rulemaker.agents.metadata.MetadataReader;
import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.ProcessSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs the fence agents of this machine. They read {@code name=value} lines from standard input, so
 * that the list of processes shows no passwords.
 */
public final class FenceAgents {
  private static final long METADATA_TIMEOUT_MS = 10_000;
  private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  private final Path directory;
  private final AgentHost host;
  private final Map<String, AgentMetadata> known = new ConcurrentHashMap<>();

  /**
   * Uses the agents in a directory.
   *
   * @param directory usually {@code /usr/sbin}
   */
  public FenceAgents(Path directory, ProcessRunner processes) {
    this(directory, AgentHost.local(processes));
  }

  /** Uses the agents in a directory of any host. */
  public FenceAgents(Path directory, AgentHost host) {
    this.directory = directory;
    this.host = host;
  }

  /** Returns whether an agent is installed. */
  public boolean has(String agent) {
    return agent.matches("[A-Za-z0-9_.-]+") && host.isProgram(directory.resolve(agent));
  }

  /**
   * Returns the meta-data of an agent, which is read once.
   *
   * @return completes exceptionally with a {@link MetadataException} if the agent prints no usable
   *     meta-data
   */
  public CompletableFuture<AgentMetadata> metadata(String agent) {
    AgentMetadata cached = known.get(agent);
    if (cached != null) {
      return CompletableFuture.completedFuture(cached);
    }
    CompletableFuture<AgentMetadata> answer = new CompletableFuture<>();
    run(agent, "metadata", Map.of(), METADATA_TIMEOUT_MS)
        .thenAccept(
            outcome -> {
              try {
                AgentMetadata metadata = MetadataReader.read(agent, outcome.output());
                known.put(agent, metadata);
                answer.complete(metadata);
              } catch (MetadataException e) {
                answer.completeExceptionally(e);
              }
            });
    return answer;
  }

  /**
   * Runs an action.
   *
   * @param agent such as {@code fence_ipmilan}
   * @param action in the agent's own words
   * @param parameters of the agent
   * @param timeoutMs after which the agent is killed, in ms
   */
  CompletableFuture<ProcessOutcome> run(
      String agent, String action, Map<String, String> parameters, long timeoutMs) {
    CompletableFuture<ProcessOutcome> answer = new CompletableFuture<>();
    if (!has(agent)) {
      answer.complete(
          new ProcessOutcome(
              ProcessOutcome.Ending.NOT_STARTED,
              -1,
              "",
              "fence agent [" + agent + "] is not installed: no " + directory.resolve(agent),
              0));
      return answer;
    }
    ProcessSpec spec =
        new ProcessSpec(
            List.of(directory.resolve(agent).toString()),
            Map.of("PATH", PATH, "HOME", "/root", "LC_ALL", "C.UTF-8"),
            input(action, parameters),
            timeoutMs);
    host.run(spec, answer::complete);
    return answer;
  }

  private static String input(String action, Map<String, String> parameters) {
    StringBuilder input = new StringBuilder();
    new TreeMap<>(parameters)
        .forEach(
            (name, value) -> {
              // A line break in a value would add a parameter that the operator did not configure.
              if (!name.equals("action") && !name.contains("=") && !breaksLine(name + value)) {
                input.append(name).append('=').append(value).append('\n');
              }
            });
    return input.append("action=").append(action).append('\n').toString();
  }

  private static boolean breaksLine(String text) {
    return text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0;
  }
}
