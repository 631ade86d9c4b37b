package io.rulemaker.agents.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps agents, and the daemons that they start, from inheriting the process state of the node
 * service: its memory protection, umask, directory, limit on open files and signal state.
 */
public final class AgentIsolation {
  private static final Logger LOG = LoggerFactory.getLogger(AgentIsolation.class);
  private static final Path CGROUPS = Path.of("/sys/fs/cgroup");

  /** Prints its control group, and keeps that group in existence until the service exits. */
  private static final String ANCHOR = "sed -n 's/^0:://p' /proc/self/cgroup; exec cat";

  /**
   * Resets that state, moves itself to the control group whose process list is {@code $0}, and
   * becomes the agent. It needs bash, because dash removes variables such as {@code
   * OCF_RESKEY_a-b}.
   */
  private static final String WRAPPER =
      "{ echo 0 > /proc/self/oom_score_adj; echo 0 > \"$0\"; ulimit -Sn %d; } 2> /dev/null;"
          + " umask 026; cd /; unset OLDPWD; exec \"$@\"";

  /** The JVM blocks SIGQUIT, with which agents stop PostgreSQL and nginx. */
  private static final List<String> DEFAULT_SIGNALS = List.of("env", "--default-signal");

  private static volatile List<String> prefix = List.of();

  private AgentIsolation() {}

  /**
   * Isolates all processes that a {@link ProcessRunner} starts from now on.
   *
   * @param scopeCommand the command that runs its arguments in a new scope unit; empty if systemd
   *     does not manage this service
   */
  public static void install(List<String> scopeCommand) {
    String processList = scopeCommand.isEmpty() ? "/dev/null" : createScope(scopeCommand);
    // The JVM raises its limit, so the launcher passes the original one.
    String wrapper = WRAPPER.formatted(Long.getLong("rulemaker.open-files", 1024));
    // With -p, bash reads neither code nor options from the agent's environment.
    List<String> command = new ArrayList<>(List.of("bash", "-p", "-c", wrapper, processList));
    if (canResetSignals()) {
      command.addAll(DEFAULT_SIGNALS);
    } else {
      LOG.warn("Agents start with SIGQUIT blocked; install coreutils 8.31 or later");
    }
    prefix = List.copyOf(command);
  }

  /** Returns the command that must precede that of an agent; may be empty. */
  static List<String> prefix() {
    return prefix;
  }

  private static boolean canResetSignals() {
    try {
      ProcessBuilder test =
          new ProcessBuilder(DEFAULT_SIGNALS).redirectOutput(ProcessBuilder.Redirect.DISCARD);
      return test.start().onExit().join().exitValue() == 0;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Creates one scope for all agents, because a scope per call would make every monitor depend on
   * systemd. Returns the path of its process list, or {@code /dev/null} if there is no scope.
   */
  private static String createScope(List<String> scopeCommand) {
    if (Files.notExists(CGROUPS.resolve("cgroup.controllers"))) {
      return "/dev/null"; // With cgroup v1, the unit's memory settings have no effect either.
    }
    List<String> command = new ArrayList<>(scopeCommand);
    // The weights keep monitors and fence agents from timing out on a busy host.
    command.addAll(List.of("--property=CPUWeight=1000", "--property=IOWeight=1000"));
    command.addAll(List.of("--quiet", "--description=Cluster agents", "--", "sh", "-c", ANCHOR));
    String problem;
    try {
      Process anchor = new ProcessBuilder(command).redirectErrorStream(true).start();
      String line = anchor.inputReader().readLine();
      Path processList = Path.of(CGROUPS.toString() + line, "cgroup.procs");
      if (Files.isWritable(processList)) {
        return processList.toString();
      }
      anchor.destroy();
      problem = line;
    } catch (IOException e) {
      problem = e.getMessage();
    }
    LOG.warn(
        "Cannot create a scope unit, so agents share the service's control group: {}", problem);
    return "/dev/null";
  }
}
