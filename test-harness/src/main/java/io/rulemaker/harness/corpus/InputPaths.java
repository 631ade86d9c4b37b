package io.rulemaker.harness.corpus;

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
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.crmsh.CrmshPrinter;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.transition.GraphXml;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares the transition graph of a CIB file with the graphs that its configuration yields in
 * crmsh syntax, and after it is loaded through the admin API. All three have the same status.
 *
 * @param defaultSeconds the time for a CIB that has no execution date, in epoch seconds
 */
public record InputPaths(long defaultSeconds) {
  private static final Scheduler SCHEDULER = new Scheduler(PolicySet.builtIn()).forSanitizedInput();

  /** Returns one line for each input path that changes the graph; empty if none does. */
  public List<String> differences(Element file) {
    Element cib = Cibs.upgraded(file);
    String expected = graph(cib);
    List<String> differences = new ArrayList<>();
    compare("as text", expected, graphOfText(cib), differences);
    compare("loaded", expected, graphAfterLoading(file, cib), differences);
    return differences;
  }

  private static void compare(String path, String expected, String actual, List<String> into) {
    if (!expected.equals(actual)) {
      List<String> known = expected.lines().toList();
      String first =
          actual
              .lines()
              .filter(line -> !known.contains(line))
              .findFirst()
              .orElse("fewer or reordered lines");
      into.add(path + ": " + first.strip());
    }
  }

  private String graphOfText(Element cib) {
    String text = new CrmshPrinter(cib.child("configuration")).all();
    try {
      Element parsed = ClusterReader.parse(text, "the text", ClusterReader.Status.NONE);
      return graph(Cibs.with(cib, parsed.child("configuration")));
    } catch (CibException e) {
      return e.getMessage();
    }
  }

  /** Loads a file into a cluster that has its status, but no configuration. */
  private String graphAfterLoading(Element file, Element cib) {
    Element empty =
        Cibs.with(cib, new Element("configuration"))
            .set("validate-with", SchemaUpgrade.LATEST_SCHEMA);
    Admin admin = new Admin(new InMemoryCluster(empty), Caller.local());
    ConfigurationSource source = new ConfigurationSource("the file", CibWriter.write(file));
    try {
      // Many inputs test how the scheduler handles configuration errors, so force the change.
      admin.apply(
          DocumentChanges.load(
              new ConfigurationFiles(source.name(), List.of(source), List.of(), false)),
          ChangeOptions.DEFAULT.withForce(true));
    } catch (AdminException e) {
      return e.getMessage();
    }
    return graph(admin.state().cib());
  }

  private String graph(Element cib) {
    ClusterSnapshot snapshot =
        new ClusterSnapshot(Cibs.upgraded(cib), Cibs.decisionTime(cib, defaultSeconds));
    // The only accepted difference: this pseudo-action is named after the ID of a resource set,
    // which the crmsh syntax does not preserve.
    return GraphXml.text(SCHEDULER.schedule(snapshot).graph())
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
