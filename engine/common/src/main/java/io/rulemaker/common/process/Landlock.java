package io.rulemaker.common.process;

import com.sun.jna.LastErrorException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Restricts the files that the calling thread can open, as described in landlock(7). */
record Landlock(LibC libc) {
  private static final long CREATE_RULESET = 444;
  private static final long ADD_RULE = 445;
  private static final long RESTRICT_SELF = 446;
  private static final long RULE_PATH_BENEATH = 1;

  private static final long EXECUTE = 1;
  private static final long WRITE_FILE = 1 << 1;
  private static final long READ_FILE = 1 << 2;
  private static final long READ_DIRECTORY = 1 << 3;

  /** All rights of the first Landlock version: to execute, read, write, create and remove. */
  private static final long ALL_RIGHTS = (1 << 13) - 1;

  private static final int O_PATH = 0x200000;

  /** The files besides the Java runtime that a JVM needs. None of them holds secrets. */
  private static final List<String> SYSTEM_PATHS =
      List.of(
          "/lib",
          "/lib64",
          "/usr/lib",
          "/usr/lib64",
          "/etc/ld.so.cache",
          "/etc/crypto-policies",
          "/usr/share/crypto-policies",
          "/dev/random",
          "/dev/urandom",
          "/proc/cpuinfo",
          "/proc/self",
          "/sys/devices/system/cpu");

  /**
   * Denies all file access except reading the given paths and what a JVM needs.
   *
   * @throws LastErrorException if the kernel does not offer Landlock
   */
  void allowOnly(List<Path> readable) throws IOException {
    Map<Path, Long> rights = new HashMap<>();
    readable.forEach(path -> rights.put(path, READ_FILE));
    runtime().forEach(path -> rights.put(path, READ_FILE | EXECUTE));
    restrict(rights);
  }

  /** Like {@link #allowOnly}, but also allows executing the paths, and writing in one directory. */
  void allowPrograms(List<Path> executable, Path writable) throws IOException {
    Map<Path, Long> rights = new HashMap<>();
    Stream.concat(executable.stream(), runtime().stream())
        .forEach(path -> rights.put(path, READ_FILE | EXECUTE));
    rights.put(Path.of("/dev/null"), READ_FILE | WRITE_FILE);
    rights.put(writable, ALL_RIGHTS & ~EXECUTE);
    restrict(rights);
  }

  private void restrict(Map<Path, Long> rights) {
    long ruleset = libc.syscall(CREATE_RULESET, new long[] {ALL_RIGHTS}, (long) Long.BYTES, 0L);
    rights.forEach((path, allowed) -> allow(ruleset, path, allowed));
    libc.syscall(RESTRICT_SELF, ruleset, 0L);
    libc.close((int) ruleset);
  }

  private static List<Path> runtime() throws IOException {
    Path home = Path.of(System.getProperty("java.home"));
    List<Path> paths = new ArrayList<>(List.of(home));
    SYSTEM_PATHS.forEach(path -> paths.add(Path.of(path)));
    // Distributions link the configuration and data of a JDK to other directories.
    for (String directory : List.of("conf", "lib")) {
      try (Stream<Path> files = Files.walk(home.resolve(directory))) {
        files.filter(Files::isSymbolicLink).forEach(paths::add);
      }
    }
    return paths.stream().filter(Files::exists).toList();
  }

  private void allow(long ruleset, Path path, long rights) {
    int file = libc.open(path.toString(), O_PATH);
    ByteBuffer rule = ByteBuffer.allocate(12).order(ByteOrder.nativeOrder());
    rule.putLong(Files.isDirectory(path) ? rights | READ_DIRECTORY : rights).putInt(file);
    libc.syscall(ADD_RULE, ruleset, RULE_PATH_BENEATH, rule.array(), 0L);
    libc.close(file);
  }
}
