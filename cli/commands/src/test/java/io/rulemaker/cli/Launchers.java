package io.rulemaker.cli;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Copies the real launchers into a directory, with a shell script in place of the JVM. */
final class Launchers {
  private static final Path ROOT = Path.of("../..");
  private static final String SOURCES = "cli/dist/src/main/launcher";
  private static final String HOSTED =
      "cli/commands/src/main/resources/io/rulemaker/cli/hosted-commands";

  private Launchers() {}

  /** Creates the layout of a package, without the client of the node service. */
  static void install(Path home, String jvmScript) throws IOException {
    createProgram(home, jvmScript);
    copySources(home.resolve("launcher"));
    Files.copy(ROOT.resolve(HOSTED), home.resolve("launcher/hosted-commands"));
    Files.createDirectory(home.resolve("commands"));
    Path launcher = Files.move(home.resolve("launcher/rulemaker"), home.resolve("rulemaker"));
    // The test must not replace the class archives of a real installation.
    Files.writeString(launcher, Files.readString(launcher).replace("/var/cache", "/nonexistent"));
  }

  /** Creates the layout of a built checkout, with a Java home in {@code runtime}. */
  static void checkOut(Path home, String jvmScript) throws IOException {
    String classPath = createProgram(home, jvmScript);
    copySources(home.resolve(SOURCES));
    Files.copy(ROOT.resolve("rulemaker"), home.resolve("rulemaker"));
    Path target = Files.createDirectories(home.resolve("cli/dist/target"));
    Files.writeString(target.resolve("classpath"), classPath);
  }

  /** Creates the JVM and empty jars, and returns their class path. */
  private static String createProgram(Path home, String jvmScript) throws IOException {
    for (String directory : List.of("lib", "runtime/bin")) {
      Files.createDirectories(home.resolve(directory));
    }
    ChildCommand.script(home.resolve("runtime/bin/java"), jvmScript);
    return Files.createFile(home.resolve("lib/ecj-1.jar"))
        + ":"
        + Files.createFile(home.resolve("lib/program.jar"));
  }

  private static void copySources(Path directory) throws IOException {
    Files.createDirectories(directory);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(ROOT.resolve(SOURCES))) {
      for (Path file : files) {
        Files.copy(file, directory.resolve(file.getFileName()));
      }
    }
  }
}
