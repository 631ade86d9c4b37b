package io.rulemaker.node.runtime;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.ProcessSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs parts of this program in child processes that get only idle CPU time and are the first to be
 * killed when memory runs out. Idle-priority threads would not work: a thread that never gets CPU
 * time blocks the garbage collector, and with it the membership protocol. Thread-safe.
 */
public final class LowPriorityProcesses implements AutoCloseable {
  private static final long TIMEOUT_MS = TimeUnit.MINUTES.toMillis(10);
  private static final long KILL_GRACE_MS = 1_000;

  /**
   * A shell wrapper that makes a process the first OOM victim, gives it the lowest CPU priority,
   * and kills it when this service exits. The explicit kill is needed because systemd is configured
   * to leave the service's children running, so that resources survive.
   */
  private static final String WRAPPER =
      "echo 1000 > /proc/self/oom_score_adj; { echo 19 > /proc/self/autogroup; } 2> /dev/null;"
          + " exec setpriv --pdeathsig KILL chrt --idle 0 \"$0\" \"$@\"";

  private ProcessRunner processes;

  /** Runs the main method of a class in a child process, with the given standard input. */
  public synchronized void run(
      Class<?> main, List<String> arguments, String input, Consumer<ProcessOutcome> onExit) {
    if (processes == null) {
      processes = new ProcessRunner(KILL_GRACE_MS, 2);
    }
    List<String> command =
        new ArrayList<>(
            List.of(
                "sh",
                "-c",
                WRAPPER,
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
    command.addAll(arguments);
    Map<String, String> environment =
        Map.of("PATH", System.getenv().getOrDefault("PATH", "/usr/bin:/bin"));
    processes.run(new ProcessSpec(command, environment, input, TIMEOUT_MS), onExit);
  }

  @Override
  public synchronized void close() {
    if (processes != null) {
      processes.close();
    }
  }
}
