package io.rulemaker.agents.process;

import io.rulemaker.cib.value.FormatVersion;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the running resource agents, one file per process. Agents survive a crash of the service,
 * so the restarted service must wait for them before it probes. Otherwise it could report a
 * resource as stopped while that resource is still starting. A process that has timed out and
 * cannot be killed is awaited too, because its system call can still take effect.
 */
public final class RunningAgents {
  private static final Logger LOG = LoggerFactory.getLogger(RunningAgents.class);
  private static final FormatVersion FORMAT = new FormatVersion("agent PID file", 1);

  /** The index of the process start time in the result of {@link ProcessGroup#status}. */
  private static final int START_TIME_FIELD = 19;

  private final Path directory;
  private final List<Orphan> orphans = new CopyOnWriteArrayList<>();
  private final Set<Orphan> killed = ConcurrentHashMap.newKeySet();

  /**
   * A process whose result nobody awaits.
   *
   * @param startTime distinguishes the process from a later one with the same PID
   * @param deadlineNanos when the agent times out, on the system-wide monotonic clock
   * @param conflicts selects the processes that must wait for it
   */
  private record Orphan(
      long pid, String startTime, long deadlineNanos, Predicate<ProcessSpec> conflicts) {}

  /** The reason why a process cannot start yet. */
  enum Obstacle {
    NONE,
    RUNNING_AGENT,
    KILLED_AGENT
  }

  /** Creates an instance that writes no files. */
  RunningAgents() {
    this.directory = null;
  }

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
          orphans.add(
              new Orphan(
                  pid,
                  fields[0],
                  Long.parseLong(fields[2]),
                  next -> fields[3].equals(next.resource())));
        } else {
          Files.delete(file);
        }
      }
    }
  }

  /** Returns what a process must wait for. Kills an orphan that has exceeded its timeout. */
  Obstacle obstacle(ProcessSpec spec) {
    Obstacle obstacle = Obstacle.NONE;
    for (Orphan orphan : orphans) {
      if (hasExited(orphan)) {
        orphans.remove(orphan);
        killed.remove(orphan);
        remove(orphan.pid());
      } else if (orphan.conflicts().test(spec)) {
        boolean overdue = System.nanoTime() - orphan.deadlineNanos() > 0;
        obstacle = overdue ? Obstacle.KILLED_AGENT : Obstacle.RUNNING_AGENT;
        if (overdue && killed.add(orphan)) {
          new ProcessGroup(orphan.pid())
              .kill()
              .forEach(process -> await(process.pid(), orphan.conflicts()));
        }
      }
    }
    return obstacle;
  }

  private static boolean hasExited(Orphan orphan) {
    String startTime = startTime(orphan.pid());
    return startTime == null
        ? ProcessGroup.hasExited(orphan.pid())
        : !startTime.equals(orphan.startTime());
  }

  /**
   * Records a process that has survived SIGKILL. If it may still change its resource, all
   * operations of that resource wait for it. Otherwise only repetitions wait, so that they do not
   * accumulate.
   */
  void addSurvivor(long pid, ProcessSpec spec) {
    if (spec.changesResource()) {
      add(pid, spec.resource(), 0);
      await(pid, next -> spec.resource().equals(next.resource()));
    } else {
      await(pid, spec::repeats);
    }
  }

  private void await(long killedPid, Predicate<ProcessSpec> conflicts) {
    Orphan orphan =
        new Orphan(killedPid, String.valueOf(startTime(killedPid)), System.nanoTime(), conflicts);
    killed.add(orphan);
    orphans.add(orphan);
  }

  /** Records a new process, if it is a resource agent. */
  void add(long pid, String resource, long timeoutMs) {
    if (resource == null || directory == null) {
      return;
    }
    long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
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
      if (directory != null) {
        Files.deleteIfExists(file(pid));
      }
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
