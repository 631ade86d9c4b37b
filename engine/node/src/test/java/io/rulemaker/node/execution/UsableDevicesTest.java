package io.rulemaker.node.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.runtime.CurrentConfiguration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that bans take effect and end while the configuration does not change. */
class UsableDevicesTest {
  private long nowMs = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();
  private final CurrentConfiguration stored = new CurrentConfiguration("n1", () -> nowMs);
  private Element live;
  private boolean refuses;
  private int queries;

  private final UsableDevices devices =
      new UsableDevices(
          stored,
          (command, callback) -> {
            queries++;
            callback.accept(refuses ? Reply.invalid("internal error") : state());
          });

  private Reply state() {
    return new Reply.State("n1", "n1", 1, true, List.of("n1"), true, live, List.of(), List.of());
  }

  private void configure(String constraint) throws CibException {
    String text = "node 1: n1\nnode 2: n2\nprimitive power stonith:fence_x\n" + constraint;
    live = ClusterReader.parse(text, "test", ClusterReader.Status.NODES_UP);
    Element withoutStatus = live.copy();
    withoutStatus.child("status").detach();
    stored.set(withoutStatus);
  }

  private int usable() {
    return devices.get().devices().size();
  }

  @Test
  void banFollowsTheDate() throws CibException {
    configure("location l power rule -inf: date in start=2030-02-01 end=2030-03-01");
    assertEquals(1, usable());
    nowMs = Instant.parse("2030-02-15T00:00:00Z").toEpochMilli();
    assertEquals(0, usable());
    nowMs = Instant.parse("2030-03-15T00:00:00Z").toEpochMilli();
    assertEquals(1, usable());
  }

  @Test
  void banFollowsTransientAttribute() throws CibException {
    configure("location l power rule -inf: not_defined link");
    assertEquals(0, usable());
    live.child("status")
        .child("node_state")
        .getOrCreateChild("transient_attributes")
        .getOrCreateChild("instance_attributes", "t")
        .addPair("t-link", "link", "up");
    assertEquals(1, usable());
  }

  @Test
  void usesDeviceIfStatusIsUnavailable() throws CibException {
    configure("location l power rule -inf: not_defined link");
    refuses = true;
    assertEquals(1, usable());
  }

  @Test
  void doesNotQueryMemberWithoutRules() throws CibException {
    configure("location l power -inf: n2");
    assertEquals(1, usable());
    assertEquals(0, queries);
  }
}
