package io.rulemaker.cli.adopt;

import io.rulemaker.agents.EnvironmentFile;
import io.rulemaker.common.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The environment file of Pacemaker, and the changes to its units, which can differ between hosts.
 *
 * @param etc the {@code /etc} directory
 */
public record HostSettings(Path etc) {
  public static final HostSettings LOCAL = new HostSettings(Path.of("/etc"));

  private static final List<String> UNIT_DIRECTORIES =
      List.of(
          "etc/systemd/system",
          "etc/systemd/system.control",
          "run/systemd/system",
          "run/systemd/system.control",
          "usr/local/lib/systemd/system",
          "usr/lib/systemd/system");

  /** Returns the variables for agents that Rulemaker's environment file does not set yet. */
  Map<String, String> variables() {
    Map<String, String> variables = EnvironmentFile.read(etc, "pacemaker");
    variables.keySet().removeIf(name -> name.matches("PCMK_.*|VALGRIND_OPTS"));
    variables.keySet().removeAll(EnvironmentFile.read(etc, "rulemaker").keySet());
    return variables;
  }

  /** Describes each setting that is not carried over. */
  public List<String> differences() {
    List<String> lines = new ArrayList<>();
    Map<String, String> own = EnvironmentFile.read(etc, "rulemaker");
    EnvironmentFile.read(etc, "pacemaker")
        .forEach(
            (name, value) -> {
              if (name.startsWith("PCMK_")) {
                lines.add(
                    "%s=%s in Pacemaker's environment file will have no effect"
                        .formatted(name, value));
              } else if (!own.getOrDefault(name, value).equals(value)) {
                lines.add(
                    name + " has another value in Rulemaker's environment file, which is kept");
              }
            });
    for (String directory : UNIT_DIRECTORIES) {
      Path units = etc.resolveSibling(directory);
      // The distribution's own units are no difference, but drop-ins beside them are.
      String changes =
          "(pacemaker|corosync)\\.service(\\.d/.*\\.conf|\\.(requires|wants)/.*)"
              + (directory.startsWith("usr/lib") ? "" : "?");
      if (Files.isDirectory(units)) {
        try (Stream<Path> files = Files.walk(units, 2)) {
          files
              .filter(file -> units.relativize(file).toString().matches(changes))
              .sorted()
              .forEach(
                  file ->
                      lines.add(
                          file
                              + " is not carried over: add the settings that resources need with 'systemctl edit rulemaker'"));
        } catch (IOException | UncheckedIOException e) {
          lines.add("cannot search " + units + " for drop-ins: " + e.getMessage());
        }
      }
    }
    return lines;
  }

  /** Adds the {@link #variables} to Rulemaker's environment file. They may include passwords. */
  public void carryOver() throws IOException {
    Map<String, String> variables = variables();
    if (!variables.isEmpty()) {
      boolean usesSysconfig = Files.exists(etc.resolve("sysconfig/pacemaker"));
      Path file = etc.resolve(usesSysconfig ? "sysconfig/rulemaker" : "default/rulemaker");
      StringBuilder text =
          new StringBuilder(Files.exists(file) ? Files.readString(file) + "\n" : "");
      variables.forEach(
          (name, value) ->
              text.append(name + "=\"" + value.replaceAll("[\"\\\\`$]", "\\\\$0") + "\"\n"));
      DurableFile.write(
          file, text.toString().getBytes(StandardCharsets.UTF_8), DurableFile.Access.PRIVATE);
    }
  }
}
