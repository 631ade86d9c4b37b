package io.rulemaker.agents;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.ProcessSpec;
import io.rulemaker.cib.value.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How agents are integrated with systemd on this machine.
 *
 * @param systemctl the command that controls units
 * @param runtimeUnits the directory of units that last until the next reboot; absent on a machine
 *     that does not run systemd
 * @param useScopes whether to start each resource in a scope unit of its own, so that its daemons
 *     do not share the control group of the node service
 */
public record SystemdSettings(String systemctl, Path runtimeUnits, boolean useScopes) {
  private static final Path RUNTIME_UNITS = Path.of("/run/systemd/system");

  /** The operations that may leave a daemon running. */
  private static final Set<Task> STARTING =
      Set.of(Task.START, Task.PROMOTE, Task.DEMOTE, Task.MIGRATE_FROM);

  /**
   * Disable default dependencies, so that systemd leaves stopping the scope at shutdown to the
   * cluster. Enable delegation, so that systemd does not stop the scope when one of its processes
   * runs out of memory.
   */
  private static final List<String> SCOPE =
      List.of(
          "systemd-run",
          "--scope",
          "--collect",
          "--property=DefaultDependencies=no",
          "--property=Delegate=yes",
          "--property=TasksMax=infinity");

  /** What {@code systemd-run} prints immediately before it runs the agent. */
  private static final Pattern SCOPE_CREATED = Pattern.compile("Running (scope )?as unit.*\n");

  /** Returns the default settings, which use scopes if systemd runs this process as root. */
  public static SystemdSettings standard() {
    boolean isSystemService =
        System.getenv("INVOCATION_ID") != null
            && "root".equals(System.getProperty("user.name"))
            && Files.isDirectory(RUNTIME_UNITS);
    return new SystemdSettings("systemctl", RUNTIME_UNITS, isSystemService);
  }

  /** Returns the command that runs its arguments in a new scope; empty if scopes are not used. */
  public List<String> scopeCommand() {
    return useScopes ? SCOPE : List.of();
  }

  /**
   * Runs an operation of a resource's agent. If systemd cannot create the scope, for example while
   * it is being upgraded, the agent runs without one.
   */
  void run(
      ProcessRunner processes, Task task, ProcessSpec agent, Consumer<ProcessOutcome> whenDone) {
    if (!useScopes || !STARTING.contains(task)) {
      processes.run(agent, whenDone);
      return;
    }
    List<String> command = new ArrayList<>(SCOPE);
    command.addAll(List.of("--description=Cluster resource " + agent.resource(), "--"));
    command.addAll(agent.command());
    processes.run(
        new ProcessSpec(command, agent.environment(), "", agent.timeoutMs(), agent.resource()),
        outcome -> {
          Matcher created = SCOPE_CREATED.matcher(outcome.errors());
          if (created.find()
              || outcome.succeeded()
              || outcome.ending() == ProcessOutcome.Ending.TIMED_OUT) {
            whenDone.accept(outcome.withText(outcome.output(), created.replaceFirst("")));
          } else {
            processes.run(agent, whenDone);
          }
        });
  }
}
