package io.rulemaker.common.thread;

import com.sun.jna.Library;
import com.sun.jna.Native;
import io.rulemaker.common.DaemonThread;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * Sets the kernel scheduling priority of this service's threads. By default they get real-time
 * priority, so that a busy host still responds in time. Threads that serve clients or compute for a
 * long time only get a large CPU share, so that they delay neither heartbeats nor applications.
 * Resource operations run at normal priority (see {@code ProcessRunner}).
 */
public final class ThreadPriority {
  private static final Path THREADS = Path.of("/proc/self/task");
  private static final Path THIS_THREAD = Path.of("/proc/thread-self");

  /** A nice value that gives about nine times the CPU share of a normal process. */
  private static final int HIGH_PRIORITY_NICE = -10;

  private static final int SCHED_OTHER = 0;
  private static final int SCHED_RR = 2;
  private static final int PRIO_PROCESS = 0;
  private static final int CALLING_THREAD = 0;

  /** The kernel IDs of the compute threads that {@link #raise} must leave alone. */
  private static final Set<Integer> EARLY_COMPUTE_THREADS = new HashSet<>();

  /** Whether {@link #raise} has reached the C library, with or without success. */
  private static boolean attempted;

  private static volatile boolean raised;

  /** System calls instead of {@code chrt}, which a host that is out of processes cannot run. */
  interface LibC extends Library {
    LibC INSTANCE = Native.load("c", LibC.class);

    int sched_setscheduler(int thread, int policy, int[] priority);

    int setpriority(int which, int thread, int nice);
  }

  private ThreadPriority() {}

  /**
   * Gives real-time priority to all threads except compute threads and the JIT compiler. New
   * threads inherit it.
   *
   * @throws IOException if the host does not permit that
   */
  public static synchronized void raise() throws IOException {
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
      raised = setRealTime(CALLING_THREAD);
      int error = Native.getLastError();
      attempted = true;
      for (Path thread : threads) {
        if (EARLY_COMPUTE_THREADS.contains(id(thread)) || isCompiler(thread)) {
          setCompute(id(thread));
        } else {
          setRealTime(id(thread));
        }
      }
      if (!raised) {
        throw new IOException("sched_setscheduler failed with error " + error);
      }
    } catch (LinkageError e) {
      throw new IOException(e.toString(), e);
    }
  }

  private static boolean isCompiler(Path thread) throws IOException {
    try {
      // The kernel truncates thread names, as in "C2 CompilerThre".
      return Files.readString(thread.resolve("comm")).contains(" CompilerThre");
    } catch (IOException e) {
      if (Files.exists(thread)) {
        throw e;
      }
      return false; // The thread has exited.
    }
  }

  private static int id(Path thread) {
    return Integer.parseInt(thread.getFileName().toString());
  }

  /** Gives the calling thread a high, but not real-time, priority. */
  public static void setCompute() {
    synchronized (ThreadPriority.class) {
      if (!attempted) {
        deferUntilRaised();
        return;
      }
    }
    setCompute(CALLING_THREAD);
  }

  private static void deferUntilRaised() {
    try {
      EARLY_COMPUTE_THREADS.add(id(THIS_THREAD.toRealPath()));
    } catch (IOException e) {
      // Without /proc, no thread is raised.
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

  /** Creates a daemon thread that has the priority of {@link #raise}, whoever starts it. */
  public static DaemonThread realTimeThread(Runnable task, String name) {
    Runnable prioritized =
        () -> {
          if (raised) {
            setRealTime(CALLING_THREAD);
          }
          task.run();
        };
    return new DaemonThread(prioritized, name);
  }

  private static boolean setRealTime(int thread) {
    return LibC.INSTANCE.sched_setscheduler(thread, SCHED_RR, new int[] {1}) == 0;
  }

  private static void setCompute(int thread) {
    LibC.INSTANCE.sched_setscheduler(thread, SCHED_OTHER, new int[] {0});
    LibC.INSTANCE.setpriority(PRIO_PROCESS, thread, HIGH_PRIORITY_NICE);
  }
}
