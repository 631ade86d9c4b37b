package io.rulemaker.harness.corpus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.DocumentChanges;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.ConfigurationFiles;
import io.rulemaker.admin.common.ConfigurationSource;
import io.rulemaker.admin.connection.CibBackedCluster;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.crmsh.CrmshPrinter;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.transition.GraphXml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Verifies that every case of the conformance corpus yields the same transition graph from its XML
 * file, from its configuration in crmsh syntax, and after it is loaded through the admin API.
 */
@Tag("system")
class InputPathsTest {
  /** The time for cases that have no execution date, in epoch seconds. */
  private static final long CLOCK_SECONDS = 1_750_000_000L;

  private final Scheduler scheduler = new Scheduler(PolicySet.builtIn()).forSanitizedInput();

  @Test
  void decisionDoesNotDependOnTheInputPath() throws IOException, CibException {
    Path directory = Path.of(System.getProperty("rulemaker.cts", "../../shared/cts-scheduler"));
    assumeTrue(
        Files.isDirectory(directory.resolve("xml")),
        "no conformance corpus; set -Drulemaker.cts=DIR (see CONTRIBUTING.md)");
    Corpus corpus = Corpus.open(directory);
    assertFalse(corpus.cases().isEmpty(), "no complete case in " + directory);

    Map<String, String> differences = new TreeMap<>();
    for (CorpusCase each : corpus.cases()) {
      Element file = CibReader.read(corpus.input(each));
      Element cib = Cibs.upgraded(file);
      String expected = graph(cib);
      String text = new CrmshPrinter(cib.child("configuration")).all();
      Element parsed = ClusterReader.parse(text, each.name(), ClusterReader.Status.NONE);
      compare(
          differences,
          each.name() + " as text",
          expected,
          graph(Cibs.with(cib, parsed.child("configuration"))));
      compare(differences, each.name() + " loaded", expected, graphAfterLoading(file, cib));
    }
    assertEquals(Map.of(), differences);
  }

  private static void compare(
      Map<String, String> differences, String name, String expected, String actual) {
    if (!expected.equals(actual)) {
      List<String> known = expected.lines().toList();
      differences.put(
          name,
          actual
              .lines()
              .filter(line -> !known.contains(line))
              .findFirst()
              .orElse("fewer or reordered lines"));
    }
  }

  /** Loads a file into a cluster that has its status, but no configuration. */
  private String graphAfterLoading(Element file, Element cib) {
    Element empty =
        Cibs.with(cib, new Element("configuration"))
            .set("validate-with", SchemaUpgrade.LATEST_SCHEMA);
    Admin admin = new Admin(new InMemoryCluster(empty), Caller.local());
    ConfigurationSource source = new ConfigurationSource("the case", CibWriter.write(file));
    try {
      // Many cases test how the scheduler handles configuration errors, so force the change.
      admin.apply(
          DocumentChanges.load(new ConfigurationFiles(source.name(), List.of(source), List.of())),
          ChangeOptions.DEFAULT.withForce(true));
    } catch (AdminException e) {
      return e.getMessage();
    }
    return graph(admin.state().cib());
  }

  private String graph(Element cib) {
    ClusterSnapshot snapshot =
        new ClusterSnapshot(Cibs.upgraded(cib), Cibs.decisionTime(cib, CLOCK_SECONDS));
    // The only accepted difference: this pseudo-action is named after the ID of a resource set,
    // which the crmsh syntax does not preserve.
    return GraphXml.text(scheduler.schedule(snapshot).graph())
        .replaceAll("one-or-more:[^\"]*", "one-or-more");
  }

  private static final class InMemoryCluster extends CibBackedCluster {
    InMemoryCluster(Element initial) {
      super("the test cluster");
      cib = initial;
    }

    @Override
    protected void store() {
      // The CIB stays in memory.
    }
  }
}
