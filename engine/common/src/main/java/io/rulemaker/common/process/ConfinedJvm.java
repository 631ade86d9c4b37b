package io.rulemaker.common.process;

import com.sun.jna.Native;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts a JVM with this program's class path that can only compute and use its standard streams.
 * It has no environment, no privileges and no network, cannot write files or start or signal
 * processes, and can read only the Java runtime, the system libraries and the class path.
 *
 * <p>The main class must exit when its standard input ends, so that it never outlives its parent.
 */
public final class ConfinedJvm {
  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin/java").toString();

  /** The memory that a JVM may use besides its heap: classes, compiled code and stacks. */
  private static final int NON_HEAP_MB = 512;

  private static final List<String> COMMON_OPTIONS =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:-UsePerfData",
          "-XX:+DisableAttachMechanism",
          "-XX:+DisplayVMOutputToStderr",
          "-Xshare:auto",
          // Relocating the class data archive would give each process a private copy of it.
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:ArchiveRelocationMode=0",
          "-Xlog:disable");

  private static final Path THREAD_STAT = Path.of("/proc/thread-self/stat");

  /** The index of {@code rt_priority} among the fields after the thread's name; see proc(5). */
  private static final int RT_PRIORITY_INDEX = 37;

  private static final String ARCHIVE_OPTION = "-XX:SharedArchiveFile=";

  /** The prefixes of the tuning options that a child inherits from this JVM. */
  private static final List<String> INHERITED_OPTIONS =
      List.of("-XX:TieredStopAtLevel=", "-XX:TrimNativeHeapInterval=");

  private final Class<?> main;
  private final int heapMb;
  private final List<String> options = new ArrayList<>();
  private final List<Path> readable = new ArrayList<>();
  private List<String> wrapper = List.of();
  private int cpuLimitSeconds;
  private int niceness;
  private long startTimeoutMs = TimeUnit.MINUTES.toMillis(5);

  /** Prepares a JVM that exits when its heap of {@code heapMb} megabytes is exhausted. */
  public ConfinedJvm(Class<?> main, int heapMb) {
    this.main = main;
    this.heapMb = heapMb;
    // Sharing this JVM's class data archive saves start-up time and memory.
    for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
      if (option.startsWith(ARCHIVE_OPTION)) {
        options(option).readable(Path.of(option.substring(ARCHIVE_OPTION.length())));
      } else if (INHERITED_OPTIONS.stream().anyMatch(option::startsWith)) {
        options(option);
      }
    }
  }

  /** Adds JVM options, which take precedence over the default ones. */
  public ConfinedJvm options(String... more) {
    options.addAll(List.of(more));
    return this;
  }

  /** Allows the process to read a file, or a directory and its contents. */
  public ConfinedJvm readable(Path path) {
    readable.add(path.toAbsolutePath());
    return this;
  }

  /** Makes the kernel kill the process with SIGXCPU after it has used this much CPU time. */
  public ConfinedJvm cpuLimitSeconds(int seconds) {
    cpuLimitSeconds = seconds;
    return this;
  }

  /** Sets how long {@link #start} waits before it kills the process. The default is 5 minutes. */
  public ConfinedJvm startTimeoutMs(long timeoutMs) {
    startTimeoutMs = timeoutMs;
    return this;
  }

  /** Lowers the scheduling priority by 0 to 19 steps. */
  public ConfinedJvm niceness(int steps) {
    niceness = steps;
    return this;
  }

  /** Starts the JVM through a wrapper command, such as chrt, that must exec its arguments. */
  public ConfinedJvm wrapper(String... command) {
    wrapper = List.of(command);
    return this;
  }

  /**
   * Starts the process and waits until it is confined. If the host lacks a protection, the process
   * runs without it, and the result reports that. The caller must drain its standard error.
   *
   * @throws IOException if the JVM cannot be started in time
   */
  public ConfinedProcess start(String... arguments) throws IOException {
    List<String> command = command(arguments);
    Process process = launch(confining(command));
    CompletableFuture<Void> deadline = new CompletableFuture<>();
    deadline.thenRun(process.toHandle()::destroyForcibly);
    deadline.completeOnTimeout(null, startTimeoutMs, TimeUnit.MILLISECONDS);
    try {
      return awaitConfinement(process, command);
    } catch (IOException e) {
      throw deadline.isDone()
          ? new IOException(
              "The child JVM did not start within " + startTimeoutMs / 1000.0 + " s.", e)
          : e;
    } finally {
      deadline.cancel(false);
    }
  }

  private ConfinedProcess awaitConfinement(Process process, List<String> command)
      throws IOException {
    List<String> gaps = new ArrayList<>();
    for (String line = readLine(process); line != null; line = readLine(process)) {
      if (line.equals(Confinement.CONFINED)) {
        return new ConfinedProcess(process, List.copyOf(gaps));
      } else if (line.equals(Confinement.UNAVAILABLE)) {
        process.destroyForcibly();
        return new ConfinedProcess(launch(command), List.copyOf(gaps));
      }
      gaps.add(line);
    }
    String reason = new String(process.getErrorStream().readNBytes(500), StandardCharsets.UTF_8);
    process.destroyForcibly();
    throw new IOException("The child JVM exited while starting. " + reason.strip());
  }

  private List<String> command(String... arguments) {
    List<String> command = new ArrayList<>(List.of(JAVA));
    command.addAll(COMMON_OPTIONS);
    command.add("-Xmx" + heapMb + "m");
    command.add("-XX:+ExitOnOutOfMemoryError");
    command.add("-Duser.timezone=" + TimeZone.getDefault().getID());
    command.add("-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider");
    command.add("-Dslf4j.internal.verbosity=ERROR");
    command.addAll(options);
    command.addAll(List.of("-cp", joined(classPath()), main.getName()));
    command.addAll(List.of(arguments));
    return command;
  }

  /** Returns the command line of a JVM that confines itself and then executes {@code command}. */
  private List<String> confining(List<String> command) {
    List<String> confining = firstStage(Confinement.class);
    Stream.of(heapMb + NON_HEAP_MB, cpuLimitSeconds, niceness)
        .forEach(number -> confining.add(number.toString()));
    confining.add(joined(Stream.concat(classPath(), readable.stream())));
    confining.addAll(command);
    return confining;
  }

  /** Returns the command line, without arguments, of a small JVM that can call the C library. */
  static List<String> firstStage(Class<?> main) {
    List<String> confining = new ArrayList<>(List.of(JAVA));
    confining.addAll(COMMON_OPTIONS);
    confining.addAll(List.of("-Xmx32m", "-XX:TieredStopAtLevel=1"));
    // The warning of Java 24 and later would hide the reason for a failure of the process.
    confining.add("--enable-native-access=ALL-UNNAMED");
    // JNA finds its library in, or unpacks it into, one of these directories.
    for (String property : List.of("java.io.tmpdir", "jna.tmpdir", "jna.boot.library.path")) {
      if (System.getProperty(property) != null) {
        confining.add("-D" + property + "=" + System.getProperty(property));
      }
    }
    // Without a library path, JNA runs ldconfig to find one.
    confining.add("-Djna.platform.library.path=/usr/lib");
    // Opening every jar on the class path would take a quarter of this JVM's CPU time.
    String needed = joined(Stream.of(Confinement.class, Native.class).map(ConfinedJvm::location));
    confining.addAll(List.of("-cp", needed, main.getName()));
    return confining;
  }

  private Process launch(List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(wrapper)).directory(new File("/"));
    builder.command().addAll(command);
    if (isRealTimeThread()) {
      // A child inherits the scheduling policy, and would keep all applications from running.
      builder.command().addAll(0, List.of("chrt", "--other", "0"));
    }
    builder.environment().clear();
    // Without a locale, the JVM cannot open paths that contain non-ASCII characters.
    builder.environment().put("LC_ALL", "C.UTF-8");
    return ChildProcesses.start(builder);
  }

  /** Returns whether the calling thread has a real-time priority, as in the node service. */
  private static boolean isRealTimeThread() throws IOException {
    if (!Files.exists(THREAD_STAT)) {
      return false;
    }
    String stat = Files.readString(THREAD_STAT, StandardCharsets.ISO_8859_1);
    String[] fields = stat.substring(stat.lastIndexOf(") ") + 2).split(" ");
    return !fields[RT_PRIORITY_INDEX].equals("0");
  }

  private static Stream<Path> classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> !entry.isEmpty())
        .map(entry -> Path.of(entry).toAbsolutePath());
  }

  /** Returns the jar or directory from which a class was loaded. */
  public static Path location(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  static String joined(Stream<Path> paths) {
    return paths.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  /** Reads one line without consuming any later output. Returns null at the end of the stream. */
  private static String readLine(Process process) throws IOException {
    InputStream output = process.getInputStream();
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = output.read(); next != '\n'; next = output.read()) {
      if (next < 0) {
        return null;
      }
      line.write(next);
    }
    return line.toString(StandardCharsets.UTF_8);
  }
}
