package io.rulemaker.admin.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which node's record of an integration's delivery progress is used. */
class IntegrationStatesTest {
  private final Element cib = new Element("cib");

  private Element record(String node, String state) {
    Element nodeState = cib.getOrCreateChild("status").add("node_state", node);
    nodeState
        .add("transient_attributes", node)
        .add("private_attributes", node + "-private")
        .add("nvpair", node + "-pager")
        .set("name", "integration-pager")
        .set("value", state);
    return nodeState;
  }

  @Test
  void ignoresDeliveryProgressReportedByExecutor() {
    record("member", "3-7-0/").set("join", "member");
    record("executor", "999-0-0/").set("executor", "true");

    assertEquals(Map.of("pager", "3-7-0/"), IntegrationStates.of(cib));
  }
}
