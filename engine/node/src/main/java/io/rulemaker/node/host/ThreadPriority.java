package io.rulemaker.node.host;

import io.rulemaker.common.DaemonThread;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets the kernel scheduling priority of this service's threads. By default they get real-time
 * priority, so that a busy host still responds in time. Threads that serve clients or compute for a
 * long time only get a large CPU share, so that they delay neither heartbeats nor applications.
 * Resource operations run at normal priority (see {@code ProcessRunner}).
 */
public final class ThreadPriority {
  private static final Logger LOG = LoggerFactory.getLogger(ThreadPriority.class);

  private static final Path THREADS = Path.of("/proc/self/task");
  private static final Path THIS_THREAD = Path.of("/proc/thread-self");

  /** A nice value that gives about nine times the CPU share of a normal process. */
  private static final int HIGH_PRIORITY_NICE = -10;

  private ThreadPriority() {}

  /**
   * Gives real-time priority to all threads except the JIT compiler. New threads inherit it. Call
   * this method before starting any {@link #computeThread}.
   */
  public static void raise() {
    try {
      HostCommand.run(
          "chrt", "--all-tasks", "--rr", "--pid", "1", "" + ProcessHandle.current().pid());
      try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
        for (Path thread : threads) {
          // The kernel truncates thread names, as in "C2 CompilerThre".
          if (Files.readString(thread.resolve("comm")).contains(" CompilerThre")) {
            setCompute(thread.getFileName().toString());
          }
        }
      }
    } catch (IOException e) {
      LOG.warn(
          "Cannot set real-time priority, so this node may be considered lost under heavy"
              + " load: {}; run the service as root with the CAP_SYS_NICE capability",
          e.getMessage());
    }
  }

  /** Gives the calling thread a high, but not real-time, priority. */
  public static void setCompute() {
    try {
      setCompute(THIS_THREAD.toRealPath().getFileName().toString());
    } catch (IOException e) {
      LOG.debug("Cannot set the scheduling priority of a background thread: {}", e.toString());
    }
  }

  /** Creates a daemon thread that runs with the priority set by {@link #setCompute()}. */
  public static DaemonThread computeThread(Runnable task, String name) {
    Runnable prioritized =
        () -> {
          setCompute();
          task.run();
        };
    return new DaemonThread(prioritized, name);
  }

  private static void setCompute(String thread) throws IOException {
    HostCommand.run("chrt", "--other", "--pid", "0", thread);
    HostCommand.run("renice", "-n", "" + HIGH_PRIORITY_NICE, "-p", thread);
  }
}
