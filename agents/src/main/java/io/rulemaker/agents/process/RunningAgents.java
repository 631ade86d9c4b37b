package io.rulemaker.agents.process;

import io.rulemaker.cib.value.FormatVersion;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the running resource agents, one file per process. Agents survive a crash of the service,
 * so the restarted service must wait for them before it probes. Otherwise it could report a
 * resource as stopped while that resource is still starting.
 */
public final class RunningAgents {
  private static final Logger LOG = LoggerFactory.getLogger(RunningAgents.class);
  private static final FormatVersion FORMAT = new FormatVersion("agent PID file", 1);
  private static final String RESOURCE_VARIABLE = "OCF_RESOURCE_INSTANCE";

  /** The index of the process start time in the result of {@link ProcessGroup#status}. */
  private static final int START_TIME_FIELD = 19;

  private final Path directory;
  private final List<Orphan> orphans = new CopyOnWriteArrayList<>();

  /**
   * An agent that an earlier run of the service started.
   *
   * @param startTime distinguishes the process from a later one with the same PID
   * @param deadlineNanos when the agent times out, on the system-wide monotonic clock
   */
  private record Orphan(long pid, String startTime, long deadlineNanos, String resource) {}

  /**
   * Loads the agent processes recorded by the previous run of the service.
   *
   * @param directory a directory that a reboot empties; created if necessary
   */
  public RunningAgents(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "[0-9]*")) {
      for (Path file : files) {
        long pid = Long.parseLong(file.getFileName().toString());
        String[] fields = Files.readString(file).split(" ", 4);
        if (fields.length == 4 && fields[0].equals(startTime(pid))) {
          FORMAT.check(fields[1]);
          LOG.warn(
              "Agent process {} was started before Rulemaker restarted and is still running;"
                  + " operations on resource '{}' wait until it exits",
              pid,
              fields[3]);
          orphans.add(new Orphan(pid, fields[0], Long.parseLong(fields[2]), fields[3]));
        } else {
          Files.delete(file);
        }
      }
    }
  }

  /**
   * Returns whether an orphaned agent of the same resource is still running. Kills an orphan that
   * has exceeded its timeout.
   */
  boolean blocks(ProcessSpec spec) {
    boolean blocked = false;
    for (Orphan orphan : orphans) {
      if (!orphan.startTime().equals(startTime(orphan.pid()))) {
        orphans.remove(orphan);
        remove(orphan.pid());
      } else if (orphan.resource().equals(spec.environment().get(RESOURCE_VARIABLE))) {
        blocked = true;
        if (System.nanoTime() - orphan.deadlineNanos() > 0) {
          new ProcessGroup(orphan.pid()).kill();
        }
      }
    }
    return blocked;
  }

  /** Records a new process, if it is a resource agent. */
  void add(long pid, ProcessSpec spec) {
    String resource = spec.environment().get(RESOURCE_VARIABLE);
    if (resource == null) {
      return;
    }
    long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(spec.timeoutMs());
    try {
      Files.writeString(
          file(pid), startTime(pid) + " " + FORMAT.number() + " " + deadlineNanos + " " + resource);
    } catch (IOException e) {
      LOG.warn(
          "Cannot write the PID file for the agent of resource '{}'; if Rulemaker restarts, it"
              + " will not wait for the agent to exit: {}",
          resource,
          e.toString());
    }
  }

  /** Removes the record of a process that has exited. */
  void remove(long pid) {
    try {
      Files.deleteIfExists(file(pid));
    } catch (IOException e) {
      LOG.warn("Cannot delete the stale agent PID file '{}': {}", file(pid), e.toString());
    }
  }

  private Path file(long pid) {
    return directory.resolve(Long.toString(pid));
  }

  /** Returns the start time of a process in clock ticks since boot; null if it has exited. */
  private static String startTime(long pid) {
    String[] status = ProcessGroup.status(Path.of("/proc", Long.toString(pid)));
    return status == null ? null : status[START_TIME_FIELD];
  }
}
