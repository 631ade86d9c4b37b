package io.rulemaker.agents.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends signals to a process group by finding its members in {@code /proc}. Java can only signal
 * individual processes, and shells differ in how they signal groups.
 *
 * @param id the PID of the group leader
 */
record ProcessGroup(long id) {
  private static final Path PROC = Path.of("/proc");
  private static final int GROUP_FIELD = 2;

  /** Sends TERM to all processes of the group. */
  void terminate() {
    members().forEach(ProcessHandle::destroy);
  }

  /** Kills all processes of the group, including newly forked ones. Returns those that remain. */
  List<ProcessHandle> kill() {
    for (int round = 0; round < 10; round++) {
      List<ProcessHandle> members = members();
      if (members.isEmpty()) {
        return members;
      }
      members.forEach(ProcessHandle::destroyForcibly);
    }
    return members();
  }

  private List<ProcessHandle> members() {
    List<ProcessHandle> members = new ArrayList<>();
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path process : processes) {
        String[] status = status(process);
        if (status != null && Long.parseLong(status[GROUP_FIELD]) == id) {
          ProcessHandle.of(Long.parseLong(process.getFileName().toString()))
              .ifPresent(members::add);
        }
      }
    } catch (IOException e) {
      // Without /proc only the leader of the group is known.
      ProcessHandle.of(id).ifPresent(members::add);
    }
    return members;
  }

  /** Returns whether a process is known to be gone. A shortage of descriptors proves nothing. */
  static boolean hasExited(long pid) {
    Path process = PROC.resolve(Long.toString(pid));
    try {
      return fields(process)[0].equals("Z");
    } catch (IOException e) {
      return Files.notExists(process);
    }
  }

  private static String[] fields(Path process) throws IOException {
    String stat = Files.readString(process.resolve("stat"));
    return stat.substring(stat.lastIndexOf(')') + 2).split(" ");
  }

  /**
   * Returns the fields of {@code /proc/PID/stat} that follow the process name: state, parent,
   * process group and so on. The name is skipped because it may contain spaces and parentheses.
   *
   * @return null if the process has exited, or its status cannot be read
   */
  static String[] status(Path process) {
    try {
      String[] fields = fields(process);
      return fields[0].equals("Z") ? null : fields;
    } catch (IOException e) {
      return null;
    }
  }
}
