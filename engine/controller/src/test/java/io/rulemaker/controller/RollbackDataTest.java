package io.rulemaker.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.EventRecorder;
import io.rulemaker.fixtures.RetainedSize;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the lifetime of the histories that are saved to roll back undelivered actions. */
class RollbackDataTest extends ControllerSteps {
  @Test
  void retainsNothingForActionsThatNeverReport() {
    cluster(false);
    step(new Event.AttributeChanged("n1", "standby", "on"));
    run();
    step(lost("n2"));

    loseNodeDuringStart(10);
    long before = retainedBytes();
    loseNodeDuringStart(10);

    assertEquals(before, retainedBytes());
  }

  private void loseNodeDuringStart(int times) {
    for (int i = 0; i < times; i++) {
      step(new Event.MembershipChanged("n1", List.of("n2"), List.of(), List.of(), true));
      Effect.PerformOperation probe = open("monitor", "db");
      answer(probe, expected(probe));
      open.remove(open("start", "db"));
      step(lost("n2"));
    }
  }

  /**
   * Excludes the scheduler, and both copies of the bounded event history, which is still filling.
   */
  private long retainedBytes() {
    return RetainedSize.of(
        controller,
        type ->
            type == Element.class
                || type == EventRecorder.class
                || type.getName().matches("io.rulemaker.(scheduler|rules).*"));
  }
}
