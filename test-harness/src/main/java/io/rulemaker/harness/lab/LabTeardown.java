package io.rulemaker.harness.lab;

import io.rulemaker.common.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Removes a lab in any state, including a partly built or abandoned one. */
final class LabTeardown {
  /**
   * The maximum number of attempts to kill a host's init process. The limit is high because an
   * idle-priority process can take many seconds to exit on a busy machine.
   */
  private static final int ATTEMPTS = 6_000;

  private LabTeardown() {}

  /** Removes one lab at a time, because a shutdown hook may try to remove the same one. */
  static synchronized void remove(Path directory) throws LabException {
    try {
      stopPowerSwitch(directory);
      for (Path host : LabFiles.list(directory.resolve("hosts"))) {
        // Do not use the lab's scripts, which may not exist in a partly built lab.
        killInitProcess(host);
        unmount(host.resolve("disk"));
      }
      String prefix = "rmlab-" + directory.getFileName() + "-";
      for (String line : LocalCommandRunner.run("ip", "netns", "list").lines().toList()) {
        String namespace = line.split(" ")[0];
        if (namespace.startsWith(prefix)) {
          // Kill any remaining processes, such as those on the client, which has no init process.
          for (String pid :
              LocalCommandRunner.run("ip", "netns", "pids", namespace).lines().toList()) {
            LocalCommandRunner.attempt("kill", "-KILL", pid);
          }
          LocalCommandRunner.run("ip", "netns", "delete", namespace);
        }
      }
      removeCgroups(prefix);
      PrivateFiles.delete(directory);
    } catch (IOException e) {
      throw new LabException("cannot remove '" + directory + "': " + e.getMessage(), e);
    }
  }

  /** Removes the now empty cgroups of hosts that ran systemd. */
  private static void removeCgroups(String prefix) throws LabException {
    String script =
        "mount -t cgroup2 cgroup2 /mnt && find /mnt -depth -path \"/mnt/$0*\" -type d -exec rmdir"
            + " {} +";
    LocalCommandRunner.run("unshare", "--mount", "sh", "-c", script, prefix);
  }

  private static void stopPowerSwitch(Path directory) throws IOException, LabException {
    Path file = directory.resolve("power-switch.pid");
    if (Files.exists(file)) {
      long pid = Long.parseLong(Files.readString(file).strip());
      // Check the command line, because the PID may have been reused by another process.
      Path commandLine = Path.of("/proc/" + pid + "/cmdline");
      if (Files.exists(commandLine)
          && Files.readString(commandLine).contains(directory.toString())) {
        // Kill the whole process group; the power switch runs in its own session.
        LocalCommandRunner.attempt("kill", "-KILL", "--", "-" + pid);
      }
    }
  }

  /** Kills the init process of a host, which terminates all its other processes. */
  private static void killInitProcess(Path host) throws IOException, LabException {
    String pid = HostProcesses.runningInit(host).orElse(null);
    if (pid == null) {
      return;
    }
    HostProcesses processes = HostProcesses.of(pid);
    for (int i = 0; HostProcesses.runningInit(host).isPresent(); i++) {
      if (i == ATTEMPTS) {
        throw new LabException("process " + pid + " did not exit after SIGKILL");
      }
      LocalCommandRunner.attempt("kill", "-KILL", pid);
      // Freezing a host also stops parent processes outside the host, such as nsenter. Resume them
      // so that they can reap their killed children.
      processes.thaw();
      Lab.pause(10);
    }
  }

  private static void unmount(Path disk) throws LabException {
    if (LocalCommandRunner.attempt("mountpoint", "-q", disk.toString()).succeeded()) {
      LocalCommandRunner.run("umount", "-l", disk.toString());
    }
  }
}
