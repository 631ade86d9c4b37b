package io.rulemaker.common.process;

import com.sun.jna.Library;
import com.sun.jna.Native;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Starts child processes on a host that may be out of threads, processes or descriptors. */
public final class ChildProcesses {

  /** Lists the children of the calling thread, the newest one last. */
  private static final Path CHILDREN = Path.of("/proc/thread-self/children");

  private static final int SIGKILL = 9;
  private static final int WNOHANG = 1;
  private static final int EXIT_WAIT_MS = 1_000;

  /** Thrown if no process is running, and a later attempt may succeed. */
  public static final class ShortageException extends IOException {
    private static final long serialVersionUID = 1L;

    ShortageException(Throwable cause) {
      super("the host is out of processes, descriptors or memory: " + cause.getMessage(), cause);
    }
  }

  interface Signals extends Library {
    int kill(int pid, int signal);

    int waitpid(int pid, int[] status, int options);
  }

  private ChildProcesses() {}

  /** Like {@link ProcessBuilder#start}, but throws {@link ShortageException} for a shortage. */
  public static Process start(ProcessBuilder builder) throws IOException {
    try {
      return builder.start();
    } catch (IOException e) {
      throw Shortages.caused(e) ? new ShortageException(e) : e;
    } catch (OutOfMemoryError e) {
      // The JDK creates the thread that awaits a child after the child, which then has no handle.
      if (String.valueOf(e.getMessage()).contains("native thread")) {
        killNewestChild();
      }
      throw new ShortageException(e);
    }
  }

  private static void killNewestChild() throws IOException {
    String children = Files.readString(CHILDREN).strip();
    if (children.isEmpty()) {
      return;
    }
    int pid = Integer.parseInt(children.substring(children.lastIndexOf(' ') + 1));
    Signals signals = Native.load("c", Signals.class);
    signals.kill(pid, SIGKILL);
    signals.kill(-pid, SIGKILL); // It may already lead a process group.
    for (int waitedMs = 0; signals.waitpid(pid, new int[1], WNOHANG) == 0; waitedMs++) {
      if (waitedMs == EXIT_WAIT_MS) {
        throw new IOException(
            "the host is out of threads, and process " + pid + " cannot be killed");
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
  }
}
