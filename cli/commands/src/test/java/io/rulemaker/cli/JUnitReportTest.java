package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

/** Tests the JUnit XML as a continuous integration server reads it. */
class JUnitReportTest {
  @TempDir Path directory;

  private String text(Element testCase, String tag) throws Exception {
    Path file = directory.resolve("report.xml");
    JUnitReport.write(file, "suite", List.of(testCase));
    Document report =
        DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
    assertTrue(
        report
                .getElementsByTagName(tag)
                .item(0)
                .getAttributes()
                .getNamedItem("message")
                .getNodeValue()
                .length()
            > 1);
    return report.getElementsByTagName(tag).item(0).getTextContent();
  }

  @Test
  void failureHasItsLinesAsText() throws Exception {
    Element test = JUnitReport.of("a.yaml", "stays", List.of("db ran twice", "web is down"));
    assertEquals("db ran twice\nweb is down", text(test, "failure"));
  }

  @Test
  void errorAndSkipHaveTheirReasonsAsText() throws Exception {
    assertEquals(
        "unknown key", text(JUnitReport.ofError(Path.of("a.yaml"), "unknown key"), "error"));
    assertEquals("filtered", text(JUnitReport.ofSkipped("a.yaml", "stays", "filtered"), "skipped"));
  }

  @Test
  void markupAndControlCharactersStayText() throws Exception {
    Element test = JUnitReport.of("a.yaml", "<&\">", List.of("</failure> & ]]> \u001b[0m ノ😀"));
    assertEquals("</failure> & ]]> ?[0m ノ😀", text(test, "failure"));
  }
}
