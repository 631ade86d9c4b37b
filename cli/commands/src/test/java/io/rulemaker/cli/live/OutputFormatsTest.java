package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that commands print one JSON document, and reject formats that they cannot produce. */
class OutputFormatsTest extends LiveConnectionTest {

  private JsonNode json(String command) throws IOException {
    int exitCode = run((command + " --output-as=json").split(" "));
    assertTrue(exitCode <= 1, errors);
    return new ObjectMapper()
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .readTree(output);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      status --simple                      | /healthy            | false
      quorum                               | /expectedVotes      | 3
      resource list --ids                  | /0                  | vip
      resource list --services             | /0/id               | web
      resource where web --on n1           | /running            | true
      resource param vip                   | /ip                 | 10.0.0.1
      node list --names                    | /2                  | n3
      ticket list                          | /0/id               | T
      configure show vip db                | /1/attributes/id    | db
      configure show group                 | /statements/0       | group web vip apache
      configure history                    | /0/version          | 0.5
      verify                               | /0/severity         | WARNING
      incident list                        | /0/outages/0/from   | n3
      recipe list                          | /web/parameters/ip/is | address
      resource stop db --dry-run           | /prediction/diff/0  | --- current
      explain --live db n1                 | /node               | n1
      resource stop db                     | /undo/version       | 0.5
      resource start db                    | /changed            | false
      resource cleanup db                  | /changed            | true
      ticket grant T                       | /undo/action        | REVOKE
      fence node n1 --dry-run              | /prediction/fenced/0 | n1
      configure primitive x lsb:x          | /messages/0         | Configured primitive x
      recipe apply web ip=10.0.0.9 name=w -y | /changed            | true
      """)
  void printsResultAsJson(String command, String pointer, String expected) throws IOException {
    assertEquals(expected, json(command).at(pointer).asText(), output);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      ticket list       | <ticket id="T" granted="false" standby="false"/>
      configure history | <change version="0.5" written="2026-11-21T12:00:00Z" what="made" origin="test"/>
      """)
  void printsListItemsAsXmlElements(String command, String element) {
    assertTrue(ok((command + " --output-as=xml").split(" ")).contains(element), output);
  }

  @Test
  void jsonIsShorthandForOutputAs() {
    assertEquals(ok("quorum", "--output-as=json"), ok("quorum", "--json"));
    assertTrue(refused(64, "quorum", "--json", "--output-as=text").contains("not both"), errors);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "resource stop db --output-as=xml",
        "fence node n2 --output-as=xml",
        "quorum --output-as=xml",
        "status --failcounts --json",
        "simulate --live --show-utilization --json",
        "configure show group --output-as=xml",
        "config --output-as=xml"
      })
  void rejectsUnsupportedFormatBeforeChangingAnything(String command) {
    refused(64, command.split(" "));
    assertTrue(output.matches(command.endsWith("--json") ? "(?s)\\{\\s+\"error\".*" : ""), output);
    assertEquals(List.of(), cluster.receivedCommands);
  }
}
