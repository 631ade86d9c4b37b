package io.rulemaker.scenarios.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.common.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests shrinking against failures that are defined by a pattern of steps. */
class ShrinkerTest {

  private static String shrink(String failing, String... steps) throws YamlException {
    List<ObjectNode> parsed = new ArrayList<>();
    for (String step : steps) {
      parsed.add((ObjectNode) new YamlFile("step", step).tree());
    }
    Shrinker shrinker =
        new Shrinker(
            List.of(Fault.values()),
            candidate -> Optional.of(candidate).filter(each -> text(each).matches(failing)));
    return text(shrinker.shrink(parsed));
  }

  private static String text(List<ObjectNode> steps) {
    return steps.stream()
        .map(step -> YamlWriter.block(step).strip().replace("\n", " & "))
        .collect(Collectors.joining("; "));
  }

  @Test
  void removesStepsNotNeededToReproduceFailure() throws YamlException {
    assertEquals(
        "node-lost: n2; cleanup: all",
        shrink(
            ".*node-lost: .*n2.*cleanup.*",
            "standby: n1",
            "node-lost: [n1, n2, n3]",
            "wait: 1m",
            "{repair: all, cleanup: all}"));
  }

  @Test
  void removesFaultTogetherWithItsRepair() throws YamlException {
    assertEquals(
        "cut: n2",
        shrink("standby: n1; cut: n2; online: n1|cut: n2", "standby: n1", "cut: n2", "online: n1"));
  }

  @Test
  void replacesClockStepWithShortestWait() throws YamlException {
    assertEquals(
        "wait: 11m",
        shrink("clock-step.*|wait: \\d\\dm", "clock-step: {node: [n1, n2], forward: 1h}"));
  }

  @Test
  void replacesRestartsOfNodesWithRollingReboot() throws YamlException {
    String restart = "(node-lost: %1$s; node-joined: %1$s|node-reboots: %1$s)";
    assertEquals(
        "node-reboots: [n1, n2]",
        shrink(
            restart.formatted("n1") + "; " + restart.formatted("n2") + "|node-reboots: .n1, n2.",
            "node-lost: n1",
            "node-joined: n1",
            "node-lost: n2",
            "node-joined: n2"));
  }
}
