package io.rulemaker.harness.lab.cluster;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cli.Main;
import io.rulemaker.fixtures.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A class data sharing (CDS) archive that shortens the startup of services and commands in the lab,
 * like the launcher's archive. The archive is created on first use.
 */
final class ClassArchive {
  private static final Path DIRECTORY = Path.of("target", "class-archive").toAbsolutePath();
  private static final Path ARCHIVE = DIRECTORY.resolve("classes.jsa");

  private ClassArchive() {}

  /** Returns the command that runs Rulemaker with the CDS archive, creating it if outdated. */
  static synchronized List<String> program(String classPath) {
    // Only jars can be archived, and they must come first on the class path.
    List<String> entries = List.of(classPath.split(File.pathSeparator));
    List<String> jars = entries.stream().filter(entry -> entry.endsWith(".jar")).toList();
    String jarsFirst =
        Stream.concat(jars.stream(), entries.stream())
            .distinct()
            .collect(Collectors.joining(File.pathSeparator));
    try {
      Files.createDirectories(DIRECTORY);
      try (FileChannel lockFile = FileChannel.open(DIRECTORY.resolve("lock"), CREATE, WRITE)) {
        lockFile.lock();
        long createdMs = ARCHIVE.toFile().lastModified();
        if (jars.stream().anyMatch(jar -> new File(jar).lastModified() > createdMs)) {
          create(String.join(File.pathSeparator, jars), jarsFirst);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return ChildJvm.command(
        "-Xmx192m", "-XX:SharedArchiveFile=" + ARCHIVE, "-cp", jarsFirst, Main.class.getName());
  }

  private static void create(String jars, String classPath) throws IOException {
    Path classList = DIRECTORY.resolve("classes.txt");
    Path incomplete = DIRECTORY.resolve("classes.tmp");
    java("-XX:DumpLoadedClassList=" + classList, "-cp", classPath, Main.class.getName(), "warm-up");
    java(
        "-Xshare:dump",
        "-XX:SharedClassListFile=" + classList,
        "-XX:SharedArchiveFile=" + incomplete,
        "-cp",
        jars);
    Files.move(incomplete, ARCHIVE, StandardCopyOption.ATOMIC_MOVE);
  }

  private static void java(String... arguments) throws IOException {
    File log = DIRECTORY.resolve("log").toFile();
    Process process =
        new ProcessBuilder(ChildJvm.command(arguments))
            .redirectErrorStream(true)
            .redirectOutput(log)
            .start();
    assertEquals(0, process.onExit().join().exitValue(), "Cannot create the archive; see " + log);
  }
}
