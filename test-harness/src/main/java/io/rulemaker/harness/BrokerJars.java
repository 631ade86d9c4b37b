package io.rulemaker.harness;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Locates Kafka's server jars for tests and benchmarks. The installed program does not include a
 * broker.
 */
final class BrokerJars {
  private BrokerJars() {}

  /** Returns the broker's class path, read from a file that the build generates. */
  static String classPath() throws CommandFailure {
    Path file =
        Path.of(LabCommand.launcher()).resolveSibling("test-harness/target/broker-classpath");
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.UNAVAILABLE,
          "cannot read the list of Kafka server jars [" + file + "]; run: mvn package",
          e);
    }
  }
}
