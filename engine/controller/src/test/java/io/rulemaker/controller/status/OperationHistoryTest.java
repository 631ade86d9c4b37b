package io.rulemaker.controller.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationHistoryTest {
  /**
   * A history that may run a service keeps a node that has lost its storage from being unfenced.
   */
  @ParameterizedTest
  @CsvSource({
    "'', false",
    "monitor=7, false",
    "start=0 stop=0, false",
    "start=1 notify=0, false",
    "start=0 stop=0 notify=0, false",
    "start=0, true",
    "start=0 notify=0, true",
    "start=0 stop=1, true",
  })
  void mayRunServiceDependsOnTheLastOperationThatShowsItsState(String results, boolean expected) {
    Element xml = new Element("lrm_resource").set("id", "db").set("class", "ocf");
    for (String result : results.isEmpty() ? new String[0] : results.split(" ")) {
      String[] parts = result.split("=");
      String callId = Integer.toString(xml.children().size() + 1);
      xml.add("lrm_rsc_op", "db_" + callId)
          .set("operation", parts[0])
          .set("interval", "0")
          .set("call-id", callId)
          .set("op-status", "0")
          .set("rc-code", parts[1])
          .set("transition-magic", "0:" + parts[1] + ";1:1:0:controller");
    }

    assertEquals(expected, new OperationHistory(xml).mayRunService());
  }
}
