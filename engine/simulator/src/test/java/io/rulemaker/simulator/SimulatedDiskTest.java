package io.rulemaker.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.controller.port.MemberDocument;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SimulatedDiskTest {
  private final VirtualTime time = new VirtualTime(0);
  private final List<String> answers = new ArrayList<>();

  @Test
  void keepsAcknowledgedWriteAfterCrash() {
    SimulatedDisk disk = disk(1);
    store(disk, 1);
    pass();
    disk.crash();
    assertEquals(List.of("stored"), answers);
    assertEquals(1, disk.load().promised());
  }

  @Test
  void mayKeepOrLoseUnacknowledgedWritesAfterCrash() {
    Set<Long> survived = new HashSet<>();
    for (int seed = 0; seed < 50; seed++) {
      SimulatedDisk disk = disk(seed);
      store(disk, 1);
      store(disk, 2);
      disk.crash();
      survived.add(disk.load().promised());
    }
    assertEquals(Set.of(0L, 1L, 2L), survived);
    pass();
    assertEquals(List.of(), answers);
  }

  @Test
  void rejectsWriteWhileFailing() {
    SimulatedDisk disk = disk(1);
    disk.setFailing(true);
    store(disk, 1);
    pass();
    assertEquals(List.of("cannot persist the configuration in 'cib': input/output error"), answers);
    assertEquals(0, disk.load().promised());
    disk.setFailing(false);
    store(disk, 2);
    pass();
    assertEquals(2, disk.load().promised());
  }

  private SimulatedDisk disk(long seed) {
    return new SimulatedDisk(time, new RandomChoices(seed), new MemberDocument(0, 0, null));
  }

  private void store(SimulatedDisk disk, long promised) {
    disk.store(
        new MemberDocument(promised, 0, null),
        problem -> answers.add(problem == null ? "stored" : problem));
  }

  private void pass() {
    long untilMs = time.nowMs() + 10_000;
    while (time.next(untilMs)) {
      // Process events until the deadline.
    }
  }
}
