package io.rulemaker.membership.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests that the reported changes keep a copy of a node's histories up to date. */
class HistoryTrackerTest {
  private final HistoryTracker tracker = new HistoryTracker();
  private final List<Element> histories = new ArrayList<>();
  private final Map<String, Element> published = new HashMap<>();

  @Test
  void copyFollowsRandomChanges() {
    Random random = new Random(1);
    for (int step = 0; step < 3000; step++) {
      for (int changes = random.nextInt(3); changes > 0; changes--) {
        change(random);
      }
      publish();
      assertEquals(values(histories), values(published.values()), "step " + step);
    }
  }

  @Test
  void doesNotCompareContentOfUntouchedHistories() {
    histories.add(new Element("lrm_resource").set("id", "a"));
    histories.add(new Element("lrm_resource").set("id", "b"));
    publish();
    published.get("a").set("value", "visible only to a comparison of the content");
    histories.get(1).set("value", "1");

    assertEquals(List.of("b"), publish().changed().stream().map(Element::id).toList());
  }

  private void change(Random random) {
    String value = String.valueOf(random.nextInt(100));
    Element other =
        new Element("lrm_resource").set("id", "r" + random.nextInt(12)).set("value", value);
    int index = random.nextInt(histories.size() + 1);
    if (index == histories.size()) {
      histories.add(other);
      return;
    }
    switch (random.nextInt(8)) {
      case 0, 1 -> histories.remove(index);
      case 2 -> histories.set(index, other);
      case 3 -> histories.add(index, other);
      default -> histories.get(index).set("value", value);
    }
  }

  private HistoryTracker.Changes publish() {
    HistoryTracker.Changes changes = tracker.compare(List.copyOf(histories), published);
    changes.removed().forEach(published::remove);
    changes.changed().forEach(history -> published.put(history.id(), history));
    return changes;
  }

  private static Map<String, String> values(Iterable<Element> elements) {
    Map<String, String> values = new TreeMap<>();
    elements.forEach(history -> values.put(history.id(), history.get("value")));
    return values;
  }
}
