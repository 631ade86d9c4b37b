package io.rulemaker.agents;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The state of a systemd unit, and the result that it means for each operation (L-23). */
enum UnitState {
  RUNNING(ExitCode.OK, ExitCode.ERROR, ExitCode.OK),
  STOPPED(ExitCode.ERROR, ExitCode.OK, ExitCode.NOT_RUNNING),
  MISSING(ExitCode.NOT_INSTALLED, ExitCode.OK, ExitCode.NOT_INSTALLED),
  /** The unit may have processes, or its state is unknown. Operations wait until they time out. */
  CHANGING(ExitCode.ERROR, ExitCode.ERROR, ExitCode.ERROR);

  static final String PROPERTIES = "LoadState,ActiveState,SubState,Job,KillMode,ControlGroup";

  private final int afterStart;
  private final int afterStop;
  private final int ofMonitor;

  UnitState(int afterStart, int afterStop, int ofMonitor) {
    this.afterStart = afterStart;
    this.afterStop = afterStop;
    this.ofMonitor = ofMonitor;
  }

  int exitCode(Task task) {
    return switch (task) {
      case STOP -> afterStop;
      case MONITOR -> ofMonitor;
      default -> afterStart;
    };
  }

  /** Returns the state of a unit, given its {@link #PROPERTIES}. */
  static UnitState of(Map<String, String> unit) {
    return switch (unit.getOrDefault("ActiveState", "")) {
      case "active", "reloading", "refreshing" -> RUNNING;
      case "inactive", "failed" -> {
        if (unit.getOrDefault("Job", "").matches("[1-9].*") || hasSurvivors(unit)) {
          yield CHANGING;
        }
        yield "not-found".equals(unit.get("LoadState")) ? MISSING : STOPPED;
      }
      default -> CHANGING;
    };
  }

  /** Returns whether systemd has given up on processes that it should have terminated. */
  private static boolean hasSurvivors(Map<String, String> unit) {
    String group = unit.getOrDefault("ControlGroup", "");
    try {
      return !group.isEmpty()
          && unit.getOrDefault("KillMode", "").matches("control-group|mixed")
          && Files.readAllLines(Path.of("/sys/fs/cgroup", group, "cgroup.events"))
              .contains("populated 1");
    } catch (IOException e) {
      return false; // The group no longer exists, or the host uses cgroup v1.
    }
  }
}
