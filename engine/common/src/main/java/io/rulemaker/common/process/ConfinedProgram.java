package io.rulemaker.common.process;

import io.rulemaker.common.TemporaryDirectory;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Confines programs that an untrusted file selects, such as agents. Like a {@link ConfinedJvm},
 * they have no privileges and no network. They can run other installed programs under the same
 * restrictions, and can write only in one temporary directory.
 */
public final class ConfinedProgram implements AutoCloseable {
  /** The exit code if a program did not run, because it could not be confined. */
  public static final int CANNOT_EXECUTE = 126;

  private static final int MEMORY_MB = 2048;
  private static final int DEFAULT_CPU_LIMIT_SECONDS = 30;
  private static final String GAPS = "gaps";

  /** The installed software and its settings. File permissions still apply. */
  private static final List<String> SYSTEM_PATHS = List.of("/bin", "/sbin", "/usr", "/opt", "/etc");

  private final TemporaryDirectory directory = new TemporaryDirectory();
  private final List<Path> readable;
  private final int cpuLimitSeconds;

  /** Creates the directory. The programs can also read and execute the given paths. */
  public ConfinedProgram(List<Path> readable) throws IOException {
    this(readable, DEFAULT_CPU_LIMIT_SECONDS);
  }

  /** Like {@link #ConfinedProgram(List)}, with another limit for the CPU time of each program. */
  public ConfinedProgram(List<Path> readable, int cpuLimitSeconds) throws IOException {
    this.readable = List.copyOf(readable);
    this.cpuLimitSeconds = cpuLimitSeconds;
  }

  /** Returns a path in the directory that the programs can write. */
  public Path file(String name) {
    return directory.file(name);
  }

  /** Copies an input into the temporary directory of the program, and returns the copy. */
  public Path copy(Path input, String name) throws IOException {
    return Files.copy(input, file(name));
  }

  /**
   * Returns the command that confines itself and executes its arguments, which begin with a path.
   */
  public List<String> wrapper() {
    List<String> command = ConfinedJvm.firstStage(ConfinedProgram.class);
    command.add(directory.path().toAbsolutePath().toString());
    command.add(
        ConfinedJvm.joined(Stream.concat(SYSTEM_PATHS.stream().map(Path::of), readable.stream())));
    command.add(Integer.toString(cpuLimitSeconds));
    return command;
  }

  /** Returns the protections that the last program lacked, as in {@link ConfinedProcess}. */
  public List<String> gaps() {
    try {
      return Files.exists(file(GAPS)) ? Files.readAllLines(file(GAPS)) : List.of();
    } catch (IOException e) {
      return List.of("Its restrictions are unknown: " + e.getMessage());
    }
  }

  /** Runs the command of {@link #wrapper}. Without native code, the program does not run at all. */
  public static void main(String[] arguments) throws IOException {
    Path directory = Path.of(arguments[0]);
    // Standard output belongs to the program.
    System.setOut(
        new PrintStream(
            Files.newOutputStream(directory.resolve(GAPS)), true, StandardCharsets.UTF_8));
    try {
      LibC libc = Confinement.loadLibC();
      libc.chdir(arguments[0]);
      List.of("HOME", "TMPDIR").forEach(name -> libc.setenv(name, arguments[0], 1));
      Confinement confinement = new Confinement(libc);
      confinement.limit(MEMORY_MB, Integer.parseInt(arguments[2]));
      confinement.restrict(Confinement.existing(arguments[1]), directory);
      libc.execv(arguments[3], Arrays.copyOfRange(arguments, 3, arguments.length));
    } catch (LinkageError | RuntimeException e) {
      System.err.println("cannot run " + arguments[3] + " in confinement: " + e.getMessage());
      System.exit(CANNOT_EXECUTE);
    }
  }

  @Override
  public void close() throws IOException {
    directory.close();
  }
}
