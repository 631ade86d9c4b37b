package io.rulemaker.harness.lab;

import io.rulemaker.transport.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Removes a lab in any state, including one that is only partly built or was left behind by a
 * killed process.
 */
final class LabTeardown {
  private static final int ATTEMPTS = 200;

  private LabTeardown() {}

  static void remove(Path folder) throws LabException {
    try {
      stopPowerSwitch(folder);
      for (Path host : children(folder.resolve("hosts"))) {
        // Does not use the lab's scripts, which may not exist yet.
        killInitProcess(host.resolve("init"));
        unmount(host.resolve("disk"));
      }
      String prefix = "rmlab-" + folder.getFileName() + "-";
      for (String line : LocalCommandRunner.run("ip", "netns", "list").lines().toList()) {
        String namespace = line.split(" ")[0];
        if (namespace.startsWith(prefix)) {
          // Processes on the client do not belong to a host.
          for (String pid :
              LocalCommandRunner.run("ip", "netns", "pids", namespace).lines().toList()) {
            LocalCommandRunner.attempt("kill", "-KILL", pid);
          }
          LocalCommandRunner.run("ip", "netns", "delete", namespace);
        }
      }
      removeCgroups(prefix);
      PrivateFiles.delete(folder);
    } catch (IOException e) {
      throw new LabException("cannot remove [" + folder + "]: " + e.getMessage(), e);
    }
  }

  /** Removes the now empty cgroups of hosts that ran systemd. */
  private static void removeCgroups(String prefix) throws LabException {
    String script =
        "mount -t cgroup2 cgroup2 /mnt && find /mnt -depth -path \"/mnt/$0*\" -type d -exec rmdir"
            + " {} +";
    LocalCommandRunner.run("unshare", "--mount", "sh", "-c", script, prefix);
  }

  private static void stopPowerSwitch(Path folder) throws IOException, LabException {
    Path file = folder.resolve("power-switch.pid");
    if (Files.exists(file)) {
      long pid = Long.parseLong(Files.readString(file).strip());
      // The PID may have been reused by another process.
      Path commandLine = Path.of("/proc/" + pid + "/cmdline");
      if (Files.exists(commandLine) && Files.readString(commandLine).contains(folder.toString())) {
        LocalCommandRunner.attempt(
            "kill", "-KILL", "--",
            "-" + pid); // Kill the whole process group; the power switch runs in its own session.
      }
    }
  }

  /** Kills the init process of a host, which terminates all its other processes. */
  private static void killInitProcess(Path file) throws IOException, LabException {
    if (!Files.exists(file)) {
      return;
    }
    String[] known = Files.readString(file).strip().split(" ");
    if (known.length != 2 || !isAlive(known[0], known[1])) {
      return;
    }
    HostProcesses processes = HostProcesses.of(known[0]);
    for (int i = 0; isAlive(known[0], known[1]); i++) {
      if (i == ATTEMPTS) {
        throw new LabException("process " + known[0] + " does not end");
      }
      LocalCommandRunner.attempt("kill", "-KILL", known[0]);
      // Outside processes that wait for a process of a frozen host were stopped with it and must be
      // resumed to see it exit.
      processes.proceed();
      Lab.pause(10);
    }
  }

  private static boolean isAlive(String pid, String born) {
    String text;
    try {
      text = Files.readString(Path.of("/proc/" + pid + "/stat"));
    } catch (IOException e) {
      return false; // The process has exited.
    }
    String[] stat = text.substring(text.lastIndexOf(')') + 2).split(" ");
    return stat[19].equals(born) && !stat[0].equals("Z");
  }

  private static void unmount(Path disk) throws LabException {
    if (LocalCommandRunner.attempt("mountpoint", "-q", disk.toString()).succeeded()) {
      LocalCommandRunner.run("umount", "-l", disk.toString());
    }
  }

  private static List<Path> children(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> paths = Files.list(folder)) {
      return paths.toList();
    }
  }
}
