package io.rulemaker.tools.common;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.ProcessSpec;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs agents outside the cluster, and completes their metadata. */
public final class Agents {
  private static final long KILL_GRACE_MS = 1_000;
  private static final Pattern SUPPLIED_PARAMETER =
      Pattern.compile("(<parameter name=\"(?:action|plug|port)\"[^>]*)required=\"1\"");

  private Agents() {}

  /** Runs an agent, and waits until it has exited or was killed after its timeout. */
  public static ProcessOutcome run(ProcessSpec spec) {
    try (ProcessRunner runner = new ProcessRunner(KILL_GRACE_MS, 1)) {
      CompletableFuture<ProcessOutcome> outcome = new CompletableFuture<>();
      runner.run(spec, outcome::complete);
      return outcome.join();
    }
  }

  /**
   * Describes a fence agent as a resource. Adds the actions that the cluster performs, unless the
   * agent declares them, and makes the parameters optional that the cluster supplies.
   */
  public static String completeFenceMetadata(String metadata) {
    String missing =
        Stream.of("stop", "start")
            .filter(action -> !metadata.contains("<action name=\"" + action + "\""))
            .map(action -> "\t<action name=\"" + action + "\" timeout=\"20s\"/>\n")
            .collect(Collectors.joining());
    return SUPPLIED_PARAMETER
        .matcher(metadata)
        .replaceAll("$1required=\"0\"")
        .replace("</actions>", missing + "</actions>");
  }
}
