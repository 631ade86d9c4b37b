package io.rulemaker.node.integration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The events that need no further delivery, because they were delivered, rejected or dropped.
 * Members publish this as a private node attribute, and remove those events from their own queues.
 *
 * <p>It lists ranges instead of one position, because a leader that was down has never seen some
 * events. Those must stay in the queues of the other members.
 *
 * @param incidents the latest {@link Notification#incident} keys, in ascending order
 * @param following the position from which the publisher has seen every step, if it is the leader
 */
record SettledEvents(
    List<Range> ranges, List<String> incidents, @Nullable EventPosition following) {
  static final String ATTRIBUTE_PREFIX = "settled-events-";
  static final SettledEvents NONE = new SettledEvents(List.of(), List.of(), null);

  /** Forgetting an older range can only cause a duplicate. */
  private static final int MAX_RANGES = 16;

  private static final int MAX_INCIDENTS = 32;

  private static final ObjectMapper MAPPER =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  /** The events between two positions of one term, inclusive. */
  record Range(EventPosition from, EventPosition to) {
    Range {
      Objects.requireNonNull(from);
      Objects.requireNonNull(to);
    }

    boolean contains(EventPosition position) {
      return from.compareTo(position) <= 0 && position.compareTo(to) <= 0;
    }
  }

  SettledEvents {
    ranges = List.copyOf(ranges);
    incidents = List.copyOf(incidents);
  }

  boolean contains(EventPosition position) {
    return ranges.stream().anyMatch(range -> range.contains(position));
  }

  /** Returns whether an incident, or one that began later, is settled. */
  boolean hasPassed(String incident) {
    return incidents.stream().anyMatch(each -> each.compareTo(incident) >= 0);
  }

  /** Returns whether the publisher has seen the step of an event, or is going to. */
  boolean follows(EventPosition position) {
    return following != null
        && following.term() == position.term()
        && following.compareTo(position) <= 0;
  }

  SettledEvents with(Range range) {
    return and(new SettledEvents(List.of(range), List.of(), null));
  }

  SettledEvents withIncident(String key) {
    return and(new SettledEvents(List.of(), List.of(key), null));
  }

  SettledEvents withFollowing(@Nullable EventPosition start) {
    return new SettledEvents(ranges, incidents, start);
  }

  /** Returns the union of the ranges and the incidents. */
  SettledEvents and(SettledEvents other) {
    TreeMap<EventPosition, Range> byStart = new TreeMap<>();
    Stream.concat(ranges.stream(), other.ranges.stream())
        .forEach(
            range ->
                byStart.merge(
                    range.from(),
                    range,
                    (left, right) -> left.to().compareTo(right.to()) < 0 ? right : left));
    while (byStart.size() > MAX_RANGES) {
      byStart.pollFirstEntry();
    }
    List<String> keys =
        Stream.concat(incidents.stream(), other.incidents.stream()).distinct().sorted().toList();
    List<String> last = keys.subList(Math.max(0, keys.size() - MAX_INCIDENTS), keys.size());
    return new SettledEvents(List.copyOf(byStart.values()), last, null);
  }

  String text() {
    return MAPPER.valueToTree(this).toString();
  }

  /** Parses the value of the attribute; returns {@link #NONE} if it is invalid. */
  static SettledEvents parse(String text) {
    try {
      return Objects.requireNonNullElse(MAPPER.readValue(text, SettledEvents.class), NONE);
    } catch (JsonProcessingException e) {
      return NONE;
    }
  }
}
