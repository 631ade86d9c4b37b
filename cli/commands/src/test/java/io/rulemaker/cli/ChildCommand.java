package io.rulemaker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.fixtures.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/** The result of a command that runs in its own process, because it reads the environment. */
public record ChildCommand(int exitCode, String output) {
  /** Runs a command with additional environment variables. */
  public static ChildCommand run(Map<String, String> environment, String... arguments)
      throws IOException {
    List<String> command =
        ChildJvm.command(
            "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName());
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(environment);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new ChildCommand(process.onExit().join().exitValue(), output);
  }

  /** Writes an executable shell script that stands in for a program. */
  public static Path script(Path file, String commands) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + commands + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
