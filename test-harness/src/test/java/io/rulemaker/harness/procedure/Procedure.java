package io.rulemaker.harness.procedure;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * A sequence of steps on a cluster of three nodes.
 *
 * @param configuration the initial configuration, in crmsh syntax
 */
record Procedure(String name, String configuration, List<Step> steps) {
  static final List<String> NODES = List.of("node1", "node2", "node3");

  private static final String CONFIGURE = "configure ";

  /** Parses a procedure, whose {@code configure} lines extend or replace the base statements. */
  static Procedure parse(String name, List<String> base, List<String> lines) {
    Map<String, String> statements = new LinkedHashMap<>();
    base.forEach(statement -> statements.put(identity(statement), statement));
    List<Step> steps = new ArrayList<>();
    for (String line : lines) {
      if (line.startsWith(CONFIGURE)) {
        String statement = line.substring(CONFIGURE.length());
        statements.put(identity(statement), statement);
      } else if (!line.isBlank() && !line.startsWith("#")) {
        steps.add(Step.parse(line));
      }
    }
    return new Procedure(name, String.join("\n", statements.values()) + "\n", steps);
  }

  /** Returns the keyword of a statement, and the ID or option name that follows it. */
  private static String identity(String statement) {
    return statement.replaceAll("^(\\S+ [^ =]+).*", "$1");
  }

  Element cib() throws LabException {
    return LabIo.get(
        "parse the configuration", () -> ClusterReader.parse(configuration, name, Status.NONE));
  }

  /** Returns the headings of a transcript: the set-up, with a checksum, and then each step. */
  List<String> headings() {
    CRC32 checksum = new CRC32();
    checksum.update(configuration.getBytes(StandardCharsets.UTF_8));
    String setUp = "set up configuration %08x".formatted(checksum.getValue());
    return Stream.concat(Stream.of(setUp), steps.stream().map(Step::text)).toList();
  }
}
