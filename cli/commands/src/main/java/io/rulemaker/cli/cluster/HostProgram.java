package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.UNAVAILABLE;

import io.rulemaker.cli.console.Output;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs local programs on behalf of a command and shows their output to the operator. */
final class HostProgram {
  /** The command that starts the node service and enables it at boot. */
  static final String START = "systemctl enable --now rulemaker";

  private HostProgram() {}

  /** Returns whether the systemd unit that the package provides is installed. */
  static boolean hasUnit() {
    return Stream.of("/etc/systemd/system", "/usr/lib/systemd/system", "/lib/systemd/system")
        .anyMatch(directory -> Files.exists(Path.of(directory, "rulemaker.service")));
  }

  /** Fails if the service is not installed or the command uses a non-default node.yaml. */
  static void requireService(ClusterCommand cluster) {
    if (!hasUnit()) {
      throw INVALID_ARGUMENT.exception(
          "--now requires the packaged systemd service. Omit it to see how to start the node.");
    }
    if (!cluster.option().isEmpty()) {
      throw INVALID_ARGUMENT.exception(
          "--now starts the service with the default node.yaml, not '%s'. Omit it.",
          cluster.file());
    }
  }

  /** Enables and starts the node service, and returns whether that has changed anything. */
  static boolean startService(Output output) {
    if (isService("is-enabled") && isService("is-active")) {
      return false;
    }
    run(output, START.split(" "));
    return true;
  }

  private static boolean isService(String query) {
    try {
      ProcessBuilder systemctl = new ProcessBuilder("systemctl", "--quiet", query, "rulemaker");
      return systemctl.inheritIO().start().onExit().join().exitValue() == 0;
    } catch (IOException e) {
      throw UNAVAILABLE.exception(e, "Cannot run 'systemctl': %s", e.getMessage());
    }
  }

  static void setPacemakerProperty(Output output, String name, String value) {
    run(output, "crm_attribute", "--type", "crm_config", "--name", name, "--update", value);
  }

  static void deletePacemakerProperty(Output output, String name) {
    run(output, "crm_attribute", "--type", "crm_config", "--name", name, "--delete");
  }

  /** Runs a program without a shell, and returns its output, whatever its exit code is. */
  static String outputOf(String... arguments) {
    ProcessBuilder builder =
        new ProcessBuilder(arguments).redirectError(ProcessBuilder.Redirect.INHERIT);
    try (InputStream output = builder.start().getInputStream()) {
      return new String(output.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw UNAVAILABLE.exception(e, "Cannot run '%s': %s", arguments[0], e.getMessage());
    }
  }

  /** Runs a program without a shell, and fails unless it exits with 0. */
  static void run(Output output, String... arguments) {
    String command = String.join(" ", arguments);
    output.progress("+ " + command);
    ProcessBuilder builder = new ProcessBuilder(arguments).inheritIO();
    if (!output.isText()) {
      // The program's output would corrupt the JSON document.
      builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
    }
    try {
      int code = builder.start().onExit().join().exitValue();
      if (code != 0) {
        throw UNAVAILABLE.exception("'%s' failed with exit code %s.", command, code);
      }
    } catch (IOException e) {
      throw UNAVAILABLE.exception(e, "Cannot run '%s': %s", command, e.getMessage());
    }
  }
}
