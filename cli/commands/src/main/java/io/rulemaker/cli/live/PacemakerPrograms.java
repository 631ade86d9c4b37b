package io.rulemaker.cli.live;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Distinguishes Pacemaker's programs from Rulemaker's compatibility scripts, which are installed
 * under the same names.
 */
public final class PacemakerPrograms {
  private static final byte[] ELF = {0x7f, 'E', 'L', 'F'};

  private PacemakerPrograms() {}

  /** Returns whether the file is an executable ELF binary, and therefore not one of our scripts. */
  public static boolean isOriginal(Path program) {
    try (InputStream content = Files.newInputStream(program)) {
      return Files.isExecutable(program) && Arrays.equals(content.readNBytes(ELF.length), ELF);
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the first original program with this name on the {@code PATH}. */
  public static Optional<Path> find(String name) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(directory -> Path.of(directory, name).toAbsolutePath())
        .filter(PacemakerPrograms::isOriginal)
        .findFirst();
  }
}
