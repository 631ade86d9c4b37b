package io.rulemaker.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationTimeoutsTest {
  private static final String CIB =
      """
      <cib><configuration><resources>
        <template id="slow"><operations id="shared"><op id="s" timeout="80s"/></operations></template>
        <primitive id="default"><operations><op id="d" timeout="20s"/></operations></primitive>
        <primitive id="derived" template="slow"/>
        <primitive id="referring"><operations id-ref="shared"/></primitive>
        <primitive id="huge"><operations><op id="h" timeout="9999999999999999s"/></operations></primitive>
        <primitive id="device"><instance_attributes id="i">
          <nvpair id="i1" name="pcmk_monitor_timeout" value="120"/>
          <nvpair id="i2" name="timeout" value="900"/>
        </instance_attributes></primitive>
        <clone id="clone"><primitive id="db"><operations><op id="m">
          <meta_attributes id="a"><nvpair id="a1" name="timeout" value="1min"/></meta_attributes>
        </op></operations></primitive></clone>
      </resources></configuration></cib>
      """;

  @ParameterizedTest
  @CsvSource({
    "default, 20000",
    "deleted, 20000",
    "derived, 80000",
    "referring, 80000",
    "huge, 2147483647",
    "device, 120000",
    "db:1, 60000"
  })
  void findsLongestOperationTimeout(String resource, long expectedMs) throws CibException {
    assertEquals(
        expectedMs, new OperationTimeouts().longestMs(CibReader.parse(CIB, "test"), resource));
  }

  @Test
  void remembersTimeoutOfDeletedResourceWhileItHasHistory() throws CibException {
    String deleted = "<cib><configuration/><status><node_state>%s</node_state></status></cib>";
    String history = "<lrm><lrm_resources><lrm_resource id='db:1'/></lrm_resources></lrm>";
    OperationTimeouts timeouts = new OperationTimeouts();
    timeouts.longestMs(CibReader.parse(CIB, "test"), "default");

    assertEquals(
        60_000, timeouts.longestMs(CibReader.parse(deleted.formatted(history), "test"), "db"));
    assertEquals(20_000, timeouts.longestMs(CibReader.parse(deleted.formatted(""), "test"), "db"));
  }
}
