package io.rulemaker.harness.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The processes of a lab host, identified by its PID namespace. */
record HostProcesses(Path namespace) {
  /** Returns the processes of the host whose init process has the given PID. */
  static HostProcesses of(String initPid) throws LabException {
    Path link = Path.of("/proc", initPid, "ns/pid");
    return new HostProcesses(LabIo.get("read " + link, () -> Files.readSymbolicLink(link)));
  }

  /** Returns the PID of the init process of the host with this directory, if it is running. */
  static Optional<String> runningInit(Path hostDirectory) {
    try {
      // The file holds the PID and the start time, so that a reused PID can be detected.
      String[] init = Files.readString(hostDirectory.resolve("init")).strip().split(" ");
      if (init.length != 2) {
        return Optional.empty();
      }
      String text = Files.readString(Path.of("/proc", init[0], "stat"));
      String[] stat = text.substring(text.lastIndexOf(')') + 2).split(" ");
      boolean running = stat[19].equals(init[1]) && !stat[0].equals("Z");
      return running ? Optional.of(init[0]) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // The host is off, or the process has exited.
    }
  }

  void freeze() throws LabException {
    // Signal twice: the first pass may miss children that were being forked.
    signal("STOP", "ns/pid");
    signal("STOP", "ns/pid");
  }

  /**
   * Resumes all processes of the host, as well as the processes outside the host (such as {@code
   * nsenter}) that stopped when their child inside the host was frozen.
   */
  void thaw() throws LabException {
    signal("CONT", "ns/pid_for_children");
  }

  private void signal(String signal, String link) throws LabException {
    List<String> command = new ArrayList<>(List.of("kill", "-" + signal));
    for (Path process : LabFiles.list(Path.of("/proc"))) {
      String pid = process.getFileName().toString();
      if (pid.matches("\\d+") && namespace.equals(targetOrNull(process.resolve(link)))) {
        command.add(pid);
      }
    }
    if (command.size() > 2) {
      LocalCommandRunner.attempt(command.toArray(String[]::new));
    }
  }

  private static Path targetOrNull(Path link) {
    try {
      return Files.readSymbolicLink(link);
    } catch (IOException e) {
      // The process has exited, or is a kernel thread.
      return null;
    }
  }
}
