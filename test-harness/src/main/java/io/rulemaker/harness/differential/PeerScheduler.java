package io.rulemaker.harness.differential;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.live.PacemakerPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs the installed {@code crm_simulate} as an external process.
 *
 * @param directory an existing scratch directory
 */
record PeerScheduler(Path directory) {
  private static final Path PROGRAM = Path.of("/usr/sbin/crm_simulate");
  private static final int TIMEOUT_SECONDS = 60;

  private static final String PER_OPERATION_FAIL_COUNT_FEATURE_SET =
      "3\\.0\\.1[3-9]|3\\.[1-9].*|[4-9].*";

  private static final String[][] LEGACY_NAMES = {
    {"fencing-enabled", "stonith-enabled"},
    {"fencing-action", "stonith-action"},
    {"fencing-timeout", "stonith-timeout"},
    {"stop-removed-resources", "stop-orphan-resources"},
    {"cancel-removed-actions", "stop-orphan-actions"},
  };

  static boolean installed() {
    return PacemakerPrograms.isOriginal(PROGRAM);
  }

  /**
   * Returns a copy of a CIB adjusted for the defaults of release 2.1.5. That release fences nodes
   * one at a time, re-probes nodes that lack the {@code probe_complete} attribute if other nodes
   * have it, and ignores per-operation fail counts in CIBs from releases that predate them.
   */
  private static Element withAlignedDefaults(Element cib) {
    Element copy = cib.copy();
    List<Element> pairs = copy.descendants("nvpair");
    boolean setsConcurrentFencing =
        pairs.stream()
            .anyMatch(
                pair ->
                    "concurrent-fencing".equals(pair.get("name"))
                        && pair.parent().is("cluster_property_set"));
    pairs.stream()
        .filter(pair -> "probe_complete".equals(pair.get("name")))
        .forEach(Element::detach);
    for (Element state : copy.descendants("node_state")) {
      replaceTimestamp(state, "in_ccm", "true", "false");
      replaceTimestamp(state, "crmd", "online", "offline");
    }
    if (!copy.get("crm_feature_set", "").matches(PER_OPERATION_FAIL_COUNT_FEATURE_SET)) {
      copy.set("crm_feature_set", "3.0.14");
    }
    Element configuration = copy.child("configuration");
    Element options = configuration == null ? null : configuration.child("crm_config");
    if (options != null && !setsConcurrentFencing) {
      options
          .add(new Element("cluster_property_set").set("id", "our-defaults"))
          .add(new Element("nvpair"))
          .set("id", "our-concurrent-fencing")
          .set("name", "concurrent-fencing")
          .set("value", "true");
    }
    return copy;
  }

  private static void replaceTimestamp(
      Element state, String attribute, String ifSet, String ifZero) {
    String text = state.get(attribute, "");
    if (text.matches("\\d+")) {
      state.set(attribute, text.matches("0+") ? ifZero : ifSet);
    }
  }

  /**
   * Translates a CIB for release 2.1.5, which uses older option names and supports schemas only up
   * to 3.9.
   */
  private static String toPeerSyntax(String cib) {
    String text = cib;
    for (String[] name : LEGACY_NAMES) {
      text = text.replace("name=\"" + name[0] + "\"", "name=\"" + name[1] + "\"");
    }
    return text.replaceFirst(
        "validate-with=\"pacemaker-(3\\.10|4\\.[0-9]+)\"", "validate-with=\"pacemaker-3.9\"");
  }

  /** Translates a score line from the wording of {@code crm_simulate} 2.1.5 to Rulemaker's. */
  private static String fromPeerSyntax(String line) {
    return line.replace("pcmk__clone_allocate:", "pcmk__clone_assign:")
        .replace("pcmk__bundle_allocate:", "pcmk__bundle_assign:")
        .replaceFirst("promotion score on none: \\S+", "promotion score (inactive): -INFINITY");
  }

  /**
   * Returns the decision; empty if {@code crm_simulate} rejects the input, crashes or times out.
   */
  Optional<ComparableDecision> decide(Element cib) throws IOException, InterruptedException {
    Path input = directory.resolve("cluster.xml");
    Path graph = directory.resolve("graph.xml");
    Path scores = directory.resolve("scores.txt");
    Files.writeString(input, toPeerSyntax(CibWriter.write(withAlignedDefaults(cib))));
    Files.deleteIfExists(graph);
    ProcessBuilder builder =
        new ProcessBuilder(
                PROGRAM.toString(), "-x", input.toString(), "-G", graph.toString(), "-sQ")
            .redirectOutput(scores.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put("TZ", "UTC");
    Process process = builder.start();
    if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      process.destroyForcibly().waitFor();
      return Optional.empty();
    }
    if (process.exitValue() != 0 || !Files.exists(graph)) {
      return Optional.empty();
    }
    try {
      List<String> lines =
          Files.readAllLines(scores).stream()
              .filter(line -> line.contains(" score "))
              .map(PeerScheduler::fromPeerSyntax)
              .toList();
      return Optional.of(ComparableDecision.of(Files.readString(graph), lines));
    } catch (CibException e) {
      return Optional.empty();
    }
  }
}
