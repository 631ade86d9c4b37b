package io.rulemaker.common.process;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The first stage of a {@link ConfinedJvm}: restricts its main thread, and then replaces itself
 * with the real JVM. The kernel restricts only the calling thread and its descendants, so a JVM
 * that confined itself would keep unrestricted threads, such as the one that runs finalizers.
 *
 * <p>It prints one line for each unavailable protection, and then {@link #CONFINED} or {@link
 * #UNAVAILABLE}.
 */
record Confinement(LibC libc) {
  static final String CONFINED = "confined";
  static final String UNAVAILABLE = "unavailable";

  private static final int PR_SET_NO_NEW_PRIVS = 38;
  private static final int RLIMIT_CPU = 0;
  private static final int RLIMIT_DATA = 2;
  private static final int RLIMIT_CORE = 4;
  private static final int O_WRONLY = 1;

  /**
   * Confines this process and runs a command in it.
   *
   * @param arguments the memory limit in megabytes, the CPU limit in seconds (0 for none), the
   *     niceness, the readable paths, and the command
   */
  public static void main(String[] arguments) throws IOException {
    LibC libc;
    try {
      libc = loadLibC();
    } catch (LinkageError e) {
      report("The process is not confined at all", e);
      System.out.println(UNAVAILABLE);
      return;
    }
    Confinement confinement = new Confinement(libc);
    confinement.limit(Long.parseLong(arguments[0]), Long.parseLong(arguments[1]));
    libc.nice(Integer.parseInt(arguments[2]));
    confinement.restrict(existing(arguments[3]), null);
    System.out.println(CONFINED);
    libc.execv(arguments[4], Arrays.copyOfRange(arguments, 4, arguments.length));
  }

  static LibC loadLibC() {
    if (!Platform.isLinux() || !Platform.is64Bit()) {
      throw new UnsatisfiedLinkError("it requires 64-bit Linux");
    }
    return Native.load(null, LibC.class);
  }

  static List<Path> existing(String paths) {
    return Stream.of(paths.split(File.pathSeparator)).map(Path::of).filter(Files::exists).toList();
  }

  void limit(long memoryMb, long cpuSeconds) {
    lower(RLIMIT_CORE, 0, 0);
    lower(RLIMIT_DATA, memoryMb << 20, memoryMb << 20);
    if (cpuSeconds > 0) {
      // The soft limit sends SIGXCPU, so the exit status shows the reason.
      lower(RLIMIT_CPU, cpuSeconds, cpuSeconds + 1);
    }
    try {
      int file = libc.open("/proc/self/oom_score_adj", O_WRONLY);
      byte[] first = "1000".getBytes(StandardCharsets.US_ASCII);
      libc.write(file, first, first.length);
      libc.close(file);
    } catch (LastErrorException e) {
      report("The process is not the first to be killed when the host runs out of memory", e);
    }
  }

  private void lower(int resource, long soft, long hard) {
    long[] current = new long[2];
    libc.getrlimit(resource, current);
    if (Long.compareUnsigned(current[1], hard) >= 0) {
      libc.setrlimit(resource, new long[] {soft, hard});
    }
  }

  /**
   * Restricts the calling thread.
   *
   * @param writable the directory of a {@link ConfinedProgram}; null for a JVM
   */
  void restrict(List<Path> readable, Path writable) throws IOException {
    SystemCallFilter filter = new SystemCallFilter(libc, writable != null);
    Privileges privileges = new Privileges(libc, readable, writable);
    libc.prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L);
    try {
      if (writable == null) {
        new Landlock(libc).allowOnly(readable);
      } else {
        new Landlock(libc).allowPrograms(readable, writable);
      }
    } catch (LastErrorException e) {
      report(
          "The process can %s other files, because Landlock (Linux 5.13 or later) is unavailable"
              .formatted(writable == null ? "read" : "read and write"),
          e);
    }
    try {
      privileges.drop();
    } catch (LastErrorException e) {
      report("The process runs as root, because it cannot change its user", e);
    }
    try {
      filter.install();
    } catch (LastErrorException | UnsupportedOperationException e) {
      report(
          "The process can use the network, write files and start programs, because seccomp is"
              + " unavailable",
          e);
    }
  }

  private static void report(String gap, Throwable cause) {
    String reason = String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
    System.out.println(gap + ": " + reason);
  }
}
