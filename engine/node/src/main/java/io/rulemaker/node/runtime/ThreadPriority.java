package io.rulemaker.node.runtime;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets the kernel scheduling priority of this service's threads. Membership threads get real-time
 * priority, so that a busy host still responds in time. Compute-heavy threads (JIT compilers,
 * decisions) only get a large CPU share, so that they do not starve applications. Resource
 * operations run at normal priority (see {@code ProcessRunner}).
 */
public final class ThreadPriority {
  private static final Logger LOG = LoggerFactory.getLogger(ThreadPriority.class);

  private static final Path THREADS = Path.of("/proc/self/task");
  private static final Path THIS_THREAD = Path.of("/proc/thread-self");

  /** A nice value that gives about nine times the CPU share of a normal process. */
  private static final int HIGH_PRIORITY_NICE = -10;

  private static final int LOWEST_PRIORITY_NICE = 19;

  private ThreadPriority() {}

  /** Gives real-time priority to all threads except the JIT compilers. New threads inherit it. */
  public static void raise() {
    try {
      run("chrt", "--all-tasks", "--rr", "--pid", "1", "" + ProcessHandle.current().pid());
      for (String compiler : compilerThreadIds()) {
        computes(compiler);
      }
    } catch (IOException e) {
      LOG.warn(
          "Cannot set real-time priority, so this node may be considered lost under heavy"
              + " load: {}; run the service as root with the CAP_SYS_NICE capability",
          e.getMessage());
    }
  }

  /**
   * Gives the calling thread the priority of a compute-heavy thread.
   *
   * @return its kernel thread ID, for {@link #abandon}; null if the ID is unavailable or the
   *     priority cannot be set
   */
  public static String computes() {
    try {
      String thread = THIS_THREAD.toRealPath().getFileName().toString();
      computes(thread);
      return thread;
    } catch (IOException e) {
      LOG.debug("Cannot change the priority of a compute thread: {}", e.toString());
      return null;
    }
  }

  /** Lowers a thread to the smallest CPU share. */
  public static void abandon(String thread) {
    try {
      run("renice", "-n", "" + LOWEST_PRIORITY_NICE, "-p", thread);
    } catch (IOException e) {
      LOG.debug("Cannot lower the priority of thread {}: {}", thread, e.toString());
    }
  }

  private static void computes(String thread) throws IOException {
    run("chrt", "--other", "--pid", "0", thread);
    run("renice", "-n", "" + HIGH_PRIORITY_NICE, "-p", thread);
  }

  /**
   * Returns the IDs of the JIT compiler threads. The kernel truncates their names, as in "C2
   * CompilerThre".
   */
  private static List<String> compilerThreadIds() throws IOException {
    List<String> found = new ArrayList<>();
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
      for (Path thread : threads) {
        if (Files.readString(thread.resolve("comm")).contains(" CompilerThre")) {
          found.add(thread.getFileName().toString());
        }
      }
    }
    return found;
  }

  /**
   * Runs a util-linux tool.
   *
   * @throws IOException if the tool fails; the message is its output
   */
  private static void run(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String message = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      if (process.waitFor() != 0) {
        throw new IOException(message.strip().replace('\n', ' '));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(command[0] + " was interrupted", e);
    }
  }
}
