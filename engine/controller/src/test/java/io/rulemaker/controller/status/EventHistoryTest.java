package io.rulemaker.controller.status;

import static io.rulemaker.scheduler.model.Options.MAX_EARLIER_EVENTS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.status.RecordedEvent;
import io.rulemaker.scheduler.status.RecordedEvent.Type;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventHistoryTest {
  private static final long DAY_MS = 86_400_000;

  private final Element cib = new Element("cib").add(new Element("status")).parent();
  private final EventHistory history = new EventHistory(cib);

  @Test
  void eventFloodEvictsOnlyOldestEntriesOfSameTypeAndResource() {
    add(Type.MOVE, "web", 1);
    add(Type.MOVE, "web", 2);
    add(Type.FAILURE, "db", 3);
    add(Type.FAILURE, "db", 4);
    for (int i = 0; i < 2 * MAX_EARLIER_EVENTS; i++) {
      add(Type.FAILURE, "web", 10 + i);
    }
    assertEquals(List.of(1L, 2L), times(Type.MOVE, "web"));
    assertEquals(List.of(3L, 4L), times(Type.FAILURE, "db"));
    assertEquals(MAX_EARLIER_EVENTS, times(Type.FAILURE, "web").size());
    assertEquals(10 + MAX_EARLIER_EVENTS, times(Type.FAILURE, "web").get(0));
  }

  @Test
  void lowerLimitKeepsTheLatestEntryOfEachResource() {
    add(Type.START, "db", 1);
    for (int i = 10; i < 20; i++) {
      add(Type.START, "web", i);
    }
    history.trim(2);
    assertEquals(List.of(17L, 18L, 19L), times(Type.START, "web"));
    history.trim(0);
    assertEquals(List.of(19L), times(Type.START, "web"));
    assertEquals(List.of(1L), times(Type.START, "db"));
  }

  @Test
  void keepsTheLatestEntryOfAResourceUntilTheResourceIsDeleted() {
    add(Type.START, "db", 1);
    add(Type.START, "db", 2);
    add(Type.START, "web", 3);
    add(Type.START, "deleted", 2 * DAY_MS);
    add(Type.START, "web", 3 * DAY_MS);
    add(Type.START, "web", 4 * DAY_MS);
    history.prune(8 * DAY_MS, entry -> !entry.resource().equals("deleted"));
    assertEquals(List.of(2L), times(Type.START, "db"));
    assertEquals(List.of(3 * DAY_MS, 4 * DAY_MS), times(Type.START, "web"));
    assertEquals(List.of(), times(Type.START, "deleted"));
  }

  @Test
  void keepsEventsInOrderIfClockStallsOrLagsSlightly() {
    add(Type.START, "db", 5_000);
    add(Type.START, "db", 5_000);
    add(Type.START, "db", 3_000);
    assertEquals(List.of(5_000L, 5_001L, 5_002L), times(Type.START, "db"));
  }

  @Test
  void shiftsEarlierEntriesWhenClockIsSetBack() {
    add(Type.START, "db", 9 * DAY_MS);
    add(Type.START, "db", 9 * DAY_MS + 60_000);
    add(Type.START, "db", DAY_MS);
    assertEquals(List.of(DAY_MS - 60_000, DAY_MS, DAY_MS + 1), times(Type.START, "db"));
  }

  private void add(Type type, String resource, long timeMs) {
    history.add(new RecordedEvent(type, timeMs, "n1", resource, "", null, 1, null));
  }

  private List<Long> times(Type type, String resource) {
    return RecordedEvent.in(cib).stream()
        .filter(entry -> entry.type() == type && entry.resource().equals(resource))
        .map(RecordedEvent::timeMs)
        .toList();
  }
}
