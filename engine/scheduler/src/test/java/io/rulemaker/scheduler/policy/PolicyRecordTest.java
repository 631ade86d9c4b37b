package io.rulemaker.scheduler.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the storage of the policy state in the CIB. */
class PolicyRecordTest {
  /**
   * If a leader read back a different record than it wrote, it would rewrite the record forever.
   */
  @Test
  void roundTripsThroughCibWithoutLeavingStaleAttributes() throws CibException {
    String file = "/etc/my policies/100%41,$1:\t.drl";
    PolicyReport report =
        new PolicyReport(Map.of(file, "run:db:n1"), List.of("a\nb"), List.of("c"));
    PolicyRecord record =
        PolicyRecord.NONE
            .decided(List.of(file), report)
            .with(new DisabledPolicy(file, "", true, "first line\nsecond line"))
            .with(new DisabledPolicy("other.drl", "a1", false, ""))
            .usableBy("n2", "too old");
    Element cib = new Element("cib");
    record.writeTo(cib);
    assertEquals(record, PolicyRecord.of(CibReader.parse(CibWriter.write(cib), "test")));
    PolicyRecord.NONE.writeTo(cib);
    assertEquals(CibWriter.write(new Element("cib")), CibWriter.write(cib));
  }
}
