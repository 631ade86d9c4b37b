package io.rulemaker.harness.lab.application;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.node.worker.WorkerMain;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Inspects the state of a host directly, independently of what the cluster reports. */
final class HostInspector {
  /** Lists addresses, mounts and processes, excluding zombies and the script's own processes. */
  private static final String LIST_ARTIFACTS_SCRIPT =
      """
        ip -o address show scope global | while read -r _ _ _ address _; do echo "address $address"; done
        while read -r _ _ _ _ path _; do echo "mount $path"; done < /proc/self/mountinfo
        ps -e -ww -o pid=,ppid=,stat=,args= | while read -r pid parent state line; do
          [ "$pid" = $$ ] || [ "$parent" = $$ ] || [ "${state#Z}" != "$state" ] || echo "process $line"
        done
        """;

  private HostInspector() {}

  /** Returns the addresses, mounts and processes of a host, one per entry. */
  static Set<String> listArtifacts(Lab lab, String host) throws LabException {
    return lab.script(host, LIST_ARTIFACTS_SCRIPT)
        .lines()
        // Ignore worker processes: the node service starts them on demand, and keeps them for a
        // while.
        .filter(line -> !line.contains(WorkerMain.class.getName()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Runs each command on a host, and returns the map keys of the commands that succeeded. */
  static Set<String> successes(Lab lab, String host, Map<String, String> commands)
      throws LabException {
    StringBuilder script = new StringBuilder();
    commands.forEach(
        (key, command) ->
            script.append("(\n%s\n) > /dev/null 2>&1 && echo '%s'\n".formatted(command, key)));
    return lab.script(host, script + "true").lines().collect(Collectors.toCollection(TreeSet::new));
  }
}
