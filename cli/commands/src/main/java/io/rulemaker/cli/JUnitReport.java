package io.rulemaker.cli;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.scenarios.replay.ReplayPrinter;
import io.rulemaker.scenarios.replay.ReplayResult;
import java.nio.file.Path;
import java.util.List;

/** The results of replays as JUnit XML, with one test case for each scenario or recording. */
final class JUnitReport {
  private JUnitReport() {}

  static Element ofScenario(ReplayResult result) {
    Element test = testCase(result.file(), result.title());
    for (String warning : result.warnings()) {
      Element property = test.getOrCreateChild("properties").add(new Element("property"));
      property.set("name", "warning").set("value", warning);
    }
    if (!result.passed()) {
      List<String> verdict = ReplayPrinter.verdict(result);
      addProblem(test, "failure", String.join("\n", verdict.subList(1, verdict.size())));
    }
    return test;
  }

  static Element ofRecording(Path file, boolean passed) {
    Element test = testCase(file.toString(), file.toString());
    if (!passed) {
      addProblem(test, "failure", "the replayed decisions differ from the recorded ones");
    }
    return test;
  }

  /** Returns the test case of a file that could not be replayed. */
  static Element ofError(Path file, String message) {
    Element test = testCase(file.toString(), file.toString());
    addProblem(test, "error", message);
    return test;
  }

  static String xml(List<Element> testCases) {
    Element suite = new Element("testsuite").set("name", "rulemaker replay");
    testCases.forEach(test -> suite.add(test.copy()));
    suite.set("tests", String.valueOf(testCases.size()));
    suite.set("failures", String.valueOf(suite.descendants("failure").size()));
    suite.set("errors", String.valueOf(suite.descendants("error").size()));
    return CibWriter.write(suite);
  }

  private static Element testCase(String file, String title) {
    return new Element("testcase").set("classname", file).set("name", title);
  }

  private static void addProblem(Element test, String kind, String message) {
    test.add(new Element(kind)).set("message", message);
  }
}
