package io.rulemaker.transport.jgroups;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.util.ExtendedUUID;
import org.junit.jupiter.api.Test;

class ViewTrackerTest {
  private final ViewTracker tracker = new ViewTracker();

  private static Address started(String name) {
    return ExtendedUUID.randomUUID().put("node", name.getBytes(StandardCharsets.UTF_8));
  }

  private List<List<String>> next(Address... list) {
    return tracker.next(List.of(list)).stream().map(view -> List.copyOf(view.keySet())).toList();
  }

  @Test
  void mapsAddressesToNames() {
    Address a = started("a");
    assertEquals(List.of(List.of("a")), next(a));
    assertEquals(List.of(List.of("a", "b")), next(a, started("b")));
  }

  @Test
  void reportsMemberRestartAsLeaveAndJoin() {
    Address a = started("a");
    next(a, started("b"));
    assertEquals(List.of(List.of("a"), List.of("a", "b")), next(a, started("b")));
  }

  @Test
  void prefersNewInstanceWhileOldOneIsStillInView() {
    Address a = started("a");
    Address b = started("b");
    Address again = started("a");
    next(a, b);
    assertEquals(List.of(List.of("b"), List.of("b", "a")), next(a, b, again));
    assertEquals(List.of(List.of("b", "a")), next(b, again));
  }
}
