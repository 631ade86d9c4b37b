package io.rulemaker.harness.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Collects diagnostics from a lab for later analysis: a directory for each host, and the power
 * switch logs. If an item cannot be collected, its file contains the reason.
 */
public record LabDiagnostics(Lab lab) {
  /**
   * Timeout for each command, so that a frozen host or service does not block the rest of the
   * collection.
   */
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
   * @param questions shell scripts to run on every host, by output file name
   * @param logs files to copy from each host's disk, which works even if the host is powered off
   */
  public void keep(Path directory, Map<String, String> questions, List<String> logs)
      throws LabException {
    try {
      Files.createDirectories(directory);
      for (String log : List.of("power.log", "power-switch.log")) {
        copy(lab.directory().resolve(log), directory.resolve(log));
      }
      writeAnswer(directory.resolve("switch"), network("switch", "-s", "link"));
      for (LabHost host : lab.plan().hosts()) {
        keep(host.name(), Files.createDirectories(directory.resolve(host.name())), questions, logs);
      }
    } catch (IOException e) {
      throw new LabException("cannot write [" + directory + "]: " + e.getMessage(), e);
    }
  }

  private void keep(String host, Path directory, Map<String, String> questions, List<String> logs)
      throws IOException {
    writeAnswer(directory.resolve("power"), () -> lab.status(host) + "\n");
    copy(lab.hostDirectory(host).resolve("console"), directory.resolve("console"));
    writeAnswer(directory.resolve("links"), network(host, "-s", "link"));
    writeAnswer(directory.resolve("addresses"), network(host, "address"));
    writeAnswer(directory.resolve("routes"), network(host, "route", "show", "table", "all"));
    writeAnswer(directory.resolve("neighbours"), network(host, "neighbour"));
    writeAnswer(directory.resolve("processes"), onHost(host, PROCESSES));
    // Copy the logs first, because the scripts may write to them.
    for (String log : logs) {
      Path file = Path.of(log);
      copy(lab.disk(host, log), directory.resolve(file.getFileName()));
    }
    for (Map.Entry<String, String> question : questions.entrySet()) {
      writeAnswer(directory.resolve(question.getKey()), onHost(host, question.getValue()));
    }
  }

  private interface Question {
    String answer() throws LabException;
  }

  private Question network(String of, String... words) {
    List<String> command = new ArrayList<>(List.of("ip", "-n", lab.plan().namespace(of)));
    command.addAll(List.of(words));
    return () -> answer(command);
  }

  private Question onHost(String host, String script) {
    return () -> answer(lab.inside(host, List.of("sh", "-c", script)));
  }

  private static String answer(List<String> command) throws LabException {
    LocalCommandRunner.Outcome outcome = LocalCommandRunner.attempt(command, LIMIT);
    return outcome.output()
        + outcome.errors()
        + (outcome.succeeded() ? "" : "(exit code " + outcome.exitCode() + ")\n");
  }

  private static void writeAnswer(Path file, Question question) throws IOException {
    String text;
    try {
      text = question.answer();
    } catch (LabException e) {
      text = "(" + e.getMessage() + ")\n";
    }
    Files.writeString(file, text);
  }

  private static void copy(Path from, Path to) throws IOException {
    if (Files.exists(from)) {
      Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
    } else {
      Files.writeString(to, "(none)\n");
    }
  }
}
