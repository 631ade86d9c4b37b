package io.rulemaker.harness.lab;

import java.nio.file.Path;
import java.util.List;

/** Injects faults into lab hosts, other than power and network failures. */
public record LabFaults(Lab lab) {
  private static final String FILLER_FILE = "/var/lib/lab/filler";
  private static final String FAULTS = "/run/lab-faults";
  private static final String CALLS = "/var/log/lab-agents";

  /**
   * Kills the cluster service of a host, leaving its resources running. Waits until the process has
   * exited, so that a new instance does not find the old instance still running.
   */
  public void killService(String host) throws LabException {
    String pid = lab.run(host, "lab-service", "pid").strip();
    lab.run(
        host, "sh", "-c", "kill -KILL $0; while kill -0 $0 2> /dev/null; do sleep 0.01; done", pid);
  }

  /** Freezes the cluster service of a host. */
  public void freezeService(String host) throws LabException {
    lab.run(host, "kill", "-STOP", lab.run(host, "lab-service", "pid").strip());
  }

  /** Freezes all processes of a host, as heavy swapping or a snapshot would. */
  public void freeze(String host) throws LabException {
    if (lab.plan().hasGuests()) {
      lab.guests().signalKernel(host, "STOP");
    } else {
      processes(host).freeze();
    }
  }

  public void thaw(String host) throws LabException {
    if (lab.plan().hasGuests()) {
      lab.guests().signalKernel(host, "CONT");
      lab.attempt(host, "sh", "-c", "kill -CONT $(lab-service pid)");
    } else {
      processes(host).thaw();
    }
  }

  private HostProcesses processes(String host) throws LabException {
    return HostProcesses.of(String.valueOf(lab.initPid(host)));
  }

  public void fillDisk(String host) throws LabException {
    lab.attempt(host, "sh", "-c", "head -c 1000G /dev/zero > " + FILLER_FILE);
  }

  /** Frees the space that {@link #fillDisk} consumed. */
  public void freeDiskSpace(String host) throws LabException {
    lab.run(host, "rm", "-f", FILLER_FILE);
  }

  /**
   * Makes an action of a resource agent fail or hang on one host, or clears that fault. Other
   * actions and other hosts are not affected. The fault is cleared when the host is powered off.
   *
   * @param agent {@code ocf:PROVIDER:TYPE} or {@code lsb:TYPE}
   * @param action the agent action, such as {@code stop}
   * @param behavior {@code fail}, {@code hang}, an exit code, or {@code ok} to clear the fault
   */
  public void agent(String host, String agent, String action, String behavior) throws LabException {
    String path = path(agent);
    String name = Path.of(path).getParent().getFileName() + "-" + Path.of(path).getFileName();
    setFault(host, name + "-" + action, behavior);
    installAgentWrapper(host, path);
  }

  /** Records each call of an agent on a host from now on; see {@link #agentCalls}. */
  public void recordAgentCalls(String host, String agent) throws LabException {
    installAgentWrapper(host, path(agent));
  }

  /**
   * Returns the calls recorded by {@link #recordAgentCalls} on a host, one per line. The fields
   * are: microseconds since the Unix epoch, a number that changes at each boot, resource, action,
   * interval in ms, the leader's term, and the action's transition key.
   */
  public List<String> agentCalls(String host) throws LabException {
    return lab.run(host, "sh", "-c", "cat " + CALLS + " 2> /dev/null || true").lines().toList();
  }

  private void installAgentWrapper(String host, String path) throws LabException {
    // Move the real agent aside once. Keep its file name, from which agents derive their own name.
    String script =
        "real=/var/lib/lab/agents$0; [ -e \"$real\" ] || { mkdir -p \"${real%/*}\" && mv \"$0\""
            + " \"$real\" && cp /var/lib/lab/faulty-agent \"$0\"; }";
    lab.run(host, "sh", "-c", script, path);
  }

  /** Like {@link #agent}, but injects the fault into the fence agent on the given host. */
  public void fenceAgent(String host, String action, String behavior) throws LabException {
    setFault(host, "fence_lab-" + action, behavior);
  }

  private void setFault(String host, String name, String behavior) throws LabException {
    if (!behavior.matches("ok|fail|hang|\\d{1,3}")) {
      throw new LabException(
          "unknown fault '" + behavior + "': use fail, hang, ok or an exit code");
    }
    if (behavior.equals("ok")) {
      lab.run(host, "rm", "-f", FAULTS + "/" + name);
    } else {
      lab.write(host, FAULTS + "/" + name, "644", behavior + "\n");
    }
  }

  private static String path(String agent) throws LabException {
    String[] parts = agent.split(":");
    if (parts.length == 3 && parts[0].equals("ocf")) {
      return "/usr/lib/ocf/resource.d/" + parts[1] + "/" + parts[2];
    }
    if (parts.length == 2 && parts[0].equals("lsb")) {
      return "/etc/init.d/" + parts[1];
    }
    throw new LabException("invalid agent '" + agent + "': use ocf:PROVIDER:TYPE or lsb:TYPE");
  }
}
