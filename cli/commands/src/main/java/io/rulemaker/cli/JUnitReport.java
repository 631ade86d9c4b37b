package io.rulemaker.cli;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.Element;
import io.rulemaker.common.OutputFile;
import io.rulemaker.scenarios.replay.ReplayPrinter;
import io.rulemaker.scenarios.replay.ReplayResult;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** The results of scenarios, recordings and policy tests as JUnit XML. */
final class JUnitReport {
  private JUnitReport() {}

  static Element ofScenario(ReplayResult result) {
    Element test = of(result.file(), result.title(), failures(result));
    for (String warning : result.warnings()) {
      Element property = test.getOrCreateChild("properties").add(new Element("property"));
      property.set("name", "warning").set("value", warning);
    }
    return test;
  }

  static List<String> failures(ReplayResult result) {
    return result.passed() ? List.of() : ReplayPrinter.verdict(result).stream().skip(1).toList();
  }

  static Element ofRecording(Path file, boolean passed) {
    return of(
        file.toString(),
        file.toString(),
        passed ? List.of() : List.of("the replayed decisions differ from the recorded ones"));
  }

  /** Returns the test case of a file that could not be replayed. */
  static Element ofError(Path file, String message) {
    Element test = of(file.toString(), file.toString(), List.of());
    addProblem(test, "error", message);
    return test;
  }

  static Element ofSkipped(String file, String title, String reason) {
    Element test = of(file, title, List.of());
    addProblem(test, "skipped", reason);
    return test;
  }

  /** Writes the report and creates its directory, unless the file is null. */
  static void write(Path file, String name, List<Element> testCases) {
    if (file == null) {
      return;
    }
    Element suite = new Element("testsuite").set("name", name);
    testCases.forEach(test -> suite.add(test.copy()));
    suite.set("tests", String.valueOf(testCases.size()));
    suite.set("failures", String.valueOf(suite.descendants("failure").size()));
    suite.set("errors", String.valueOf(suite.descendants("error").size()));
    suite.set("skipped", String.valueOf(suite.descendants("skipped").size()));
    try {
      Path directory = file.toAbsolutePath().getParent();
      if (directory != null && Files.notExists(directory)) {
        Files.createDirectories(directory);
      }
      OutputFile.write(file, xml(suite));
    } catch (IOException e) {
      throw AdminException.cannotWrite(file, e);
    }
  }

  /** Serializes the report with each message also as text, which is all that GitLab shows. */
  private static String xml(Element suite) {
    StringWriter text = new StringWriter();
    try {
      XMLStreamWriter out = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
      write(suite, out);
      out.close();
    } catch (XMLStreamException e) {
      throw new IllegalStateException("cannot serialize the report", e);
    }
    return text.toString();
  }

  private static void write(Element element, XMLStreamWriter out) throws XMLStreamException {
    out.writeStartElement(element.name());
    for (int i = 0; i < element.attributeCount(); i++) {
      out.writeAttribute(element.attributeName(i), legal(element.attributeValue(i)));
    }
    out.writeCharacters(legal(element.get("message", element.children().isEmpty() ? "" : "\n")));
    for (Element child : element.children()) {
      write(child, out);
    }
    out.writeEndElement();
    out.writeCharacters("\n");
  }

  /** Replaces the characters that XML cannot represent, such as the escapes of colored output. */
  private static String legal(String text) {
    return text.replaceAll(
        "[^\\t\\n\\r\\x20-\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]", "?");
  }

  static Element of(String file, String title, List<String> failures) {
    Element test = new Element("testcase").set("classname", file).set("name", title);
    if (!failures.isEmpty()) {
      addProblem(test, "failure", String.join("\n", failures));
    }
    return test;
  }

  private static void addProblem(Element test, String kind, String message) {
    test.add(new Element(kind)).set("message", message);
  }
}
