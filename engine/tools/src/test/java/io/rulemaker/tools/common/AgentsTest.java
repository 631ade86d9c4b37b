package io.rulemaker.tools.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentsTest {
  /** crmsh rejects a device that lacks a required parameter. The results are Pacemaker's. */
  @ParameterizedTest
  @CsvSource({"action, 0", "plug, 0", "port, 0", "ip, 1", "ipport, 1", "plug_separator, 1"})
  void requiresOnlyParametersThatTheClusterDoesNotSupply(String name, int required) {
    String metadata =
        """
        <parameter name="%s" unique="0" required="%d" obsoletes="port"/>
        <parameter name="username" unique="0" required="1"/>
        """;

    assertEquals(
        metadata.formatted(name, required),
        Agents.completeFenceMetadata(metadata.formatted(name, 1)));
  }
}
