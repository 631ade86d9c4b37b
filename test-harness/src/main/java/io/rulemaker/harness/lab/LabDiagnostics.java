package io.rulemaker.harness.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Collects diagnostics from a lab for later analysis: a directory for each host, and the power
 * switch logs. If an item cannot be collected, its file contains the reason.
 */
public record LabDiagnostics(Lab lab) {
  /** The timeout of each command, so that a frozen host does not block the collection. */
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private static final String PROCESSES =
      """
      for p in /proc/[0-9]*; do
        state=$(sed -n 's/^State:[[:space:]]*//p' $p/status)
        echo "${p#/proc/} $state $(tr '\\0' ' ' < $p/cmdline)"
      done 2> /dev/null
      true
      """;

  /**
   * Collects the diagnostics.
   *
   * @param directory the output directory, which is created
   * @param scripts shell scripts to run on every host, by output file name
   * @param logs files to copy from each host's disk, which works even if the host is powered off
   */
  public void collect(Path directory, Map<String, String> scripts, List<String> logs)
      throws LabException {
    try {
      Files.createDirectories(directory);
      for (String log : List.of("power.log", "power-switch.log")) {
        copy(lab.directory().resolve(log), directory.resolve(log));
      }
      saveNetwork(directory.resolve("switch"), "switch", "-s", "link");
      for (LabHost host : lab.plan().hosts()) {
        collect(
            host.name(), Files.createDirectories(directory.resolve(host.name())), scripts, logs);
      }
    } catch (IOException e) {
      throw new LabException("cannot write '" + directory + "': " + e.getMessage(), e);
    }
  }

  private void collect(String host, Path directory, Map<String, String> scripts, List<String> logs)
      throws IOException {
    save(directory.resolve("power"), () -> lab.status(host) + "\n");
    copy(lab.hostDirectory(host).resolve("console"), directory.resolve("console"));
    saveNetwork(directory.resolve("links"), host, "-s", "link");
    saveNetwork(directory.resolve("addresses"), host, "address");
    saveNetwork(directory.resolve("routes"), host, "route", "show", "table", "all");
    saveNetwork(directory.resolve("neighbours"), host, "neighbour");
    saveScript(directory.resolve("processes"), host, PROCESSES);
    // Copy the logs first, because the scripts may write to them.
    for (String log : logs) {
      Path file = Path.of(log);
      copy(lab.disk(host, log), directory.resolve(file.getFileName()));
    }
    for (Map.Entry<String, String> script : scripts.entrySet()) {
      saveScript(directory.resolve(script.getKey()), host, script.getValue());
    }
  }

  private void saveNetwork(Path file, String host, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("ip", "-n", lab.plan().namespace(host)));
    command.addAll(List.of(arguments));
    save(file, () -> output(command));
  }

  private void saveScript(Path file, String host, String script) throws IOException {
    save(file, () -> output(lab.inside(host, List.of("sh", "-c", script))));
  }

  private static String output(List<String> command) throws LabException {
    LocalCommandRunner.Outcome outcome = LocalCommandRunner.attempt(command, LIMIT);
    String status = outcome.succeeded() ? "" : "(exit code " + outcome.exitCode() + ")\n";
    return outcome.output() + outcome.errors() + status;
  }

  private static void save(Path file, Callable<String> content) throws IOException {
    try {
      Files.writeString(file, LabIo.get("collect " + file.getFileName(), content));
    } catch (LabException e) {
      Files.writeString(file, "(" + e.getMessage() + ")\n");
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    if (Files.exists(from)) {
      Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
    } else {
      Files.writeString(to, "(none)\n");
    }
  }
}
