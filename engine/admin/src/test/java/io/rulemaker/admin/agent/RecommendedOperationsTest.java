package io.rulemaker.admin.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.agents.metadata.AgentMetadata.Operation;
import io.rulemaker.cib.Element;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RecommendedOperationsTest {
  private static final List<Operation> RECOMMENDED =
      List.of(
          new Operation("start", null, "60s", null, null, null),
          new Operation("monitor", "Master", "40s", "9s", null, "0"),
          new Operation("monitor", null, "40s", "20s", null, "10"),
          new Operation("meta-data", null, "5s", null, null, null));

  @Test
  void replacesDefaultMonitorWithRecommendedOperations() {
    assertEquals(
        "start 0s 60s null, monitor 9s 40s Promoted", completed(List.of("fs", "Filesystem")));
  }

  @Test
  void keepsExplicitlySpecifiedMonitor() {
    assertEquals(
        "monitor 10s null null, start 0s 60s null",
        completed(List.of("fs", "Filesystem", "op", "monitor", "interval=10s")));
  }

  private static String completed(List<String> typed) {
    Element resource = new Element("primitive").set("id", "fs");
    resource
        .getOrCreateChild("operations")
        .add(new Element("op").set("name", "monitor").set("interval", "10s"));
    RecommendedOperations.complete(resource, typed, RECOMMENDED);
    return resource.child("operations").children().stream()
        .map(
            op ->
                String.join(
                    " ",
                    op.get("name"),
                    op.get("interval"),
                    String.valueOf(op.get("timeout")),
                    String.valueOf(op.get("role"))))
        .collect(Collectors.joining(", "));
  }
}
