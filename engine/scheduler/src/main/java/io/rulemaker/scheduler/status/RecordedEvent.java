package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.rules.event.MoveCause;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * An entry of the event history, which is stored in the status section as {@code <events><event
 * type="start" time="…" node="n1" resource="db"/></events>}.
 *
 * @param timeMs the time in epoch milliseconds; unique within the event history
 * @param resource the id of the resource's operation history; empty for a node event
 * @param detail the failed operation for FAILURE, the previous node for MOVE, and {@code PROMOTED}
 *     for RESOURCE_LOST if the resource was promoted, and the cause for FENCING_CAUSE, and the name
 *     and subject of a CONDITION; otherwise empty
 * @param cause why a resource left the node in a stop, demotion, loss or move; otherwise null
 * @param term the term of the leader that recorded the entry; 0 if that leader had no quorum
 * @param failure how the operation of a FAILURE ended; null for the other types
 */
public record RecordedEvent(
    Type type,
    long timeMs,
    String node,
    String resource,
    String detail,
    MoveCause cause,
    long term,
    Failure failure) {
  /** The name of the element that holds the event history in the status section. */
  public static final String SECTION = "events";

  /**
   * How far an entry may be ahead of the clock, in ms. Timestamps must be unique, so each event in
   * a burst is recorded one millisecond after the previous one.
   */
  public static final long MAX_AHEAD_MS = 10_000;

  /** The cause of a fencing that a custom rule has demanded. */
  public static final String POLICY = "policy";

  private static final Map<String, Type> TYPES =
      Arrays.stream(Type.values()).collect(Collectors.toMap(Type::text, Function.identity()));

  /**
   * How a failed operation ended.
   *
   * @param exitCode the agent's exit code, or {@link ExitCode#UNKNOWN}
   * @param exitReason the agent's explanation, which is shortened to keep the status small; may be
   *     empty
   */
  public record Failure(int exitCode, boolean timedOut, String exitReason) {
    private static final int MAX_REASON_CODE_POINTS = 200;

    public Failure {
      if (exitReason.codePointCount(0, exitReason.length()) > MAX_REASON_CODE_POINTS) {
        exitReason =
            exitReason.substring(0, exitReason.offsetByCodePoints(0, MAX_REASON_CODE_POINTS));
      }
    }

    /** Creates the failure of an agent that exited in time and gave no reason. */
    public Failure(int exitCode) {
      this(exitCode, false, "");
    }

    private static Failure of(Element event) {
      return new Failure(
          Integers.parse(event.get("rc-code"), ExitCode.UNKNOWN),
          Booleans.isTrue(event.get("timed-out")),
          event.get("exit-reason", ""));
    }

    private Element addTo(Element event) {
      return event
          .set("rc-code", Integer.toString(exitCode))
          .set("timed-out", timedOut ? "true" : null)
          .set("exit-reason", exitReason.isEmpty() ? null : exitReason);
    }
  }

  /** The type of an event. */
  public enum Type {
    NODE_JOINED,
    NODE_LEFT,
    NODE_LOST,
    NODE_FENCED,
    FAILURE,
    START,
    STOP,
    PROMOTION,
    MOVE,
    /** A resource was active on a node when that node was lost. */
    RESOURCE_LOST,
    /** A promoted resource was demoted, or its node was lost. */
    DEMOTION,
    /**
     * A node was fenced while a resource had a failure there, or on the demand of a custom rule.
     * The detail is {@link #cause} or {@link #POLICY}.
     */
    FENCING_CAUSE,
    /** A fencing was requested for such a cause. A leader that is fenced records no result. */
    FENCING_BEGUN,
    /** The cluster completed a transition after a failure or a stop. */
    RECOVERY,
    /** A condition of a custom rule began to hold. The entry is removed when it ends. */
    CONDITION;

    /** Returns whether policies can match this type. The other types help detect failovers. */
    public boolean isVisible() {
      return switch (this) {
        case RESOURCE_LOST, DEMOTION, FENCING_CAUSE, FENCING_BEGUN, RECOVERY, CONDITION -> false;
        default -> true;
      };
    }

    String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Returns the cause of a fencing for the failed operation in an {@code <lrm_rsc_op>} element. */
  public static String cause(Element failure) {
    return failure.get("operation", "") + "_" + failure.get("interval", "0");
  }

  /** Returns the event history of a CIB, oldest first. Entries of an unknown type are skipped. */
  public static List<RecordedEvent> in(Element cib) {
    Element status = cib.child("status");
    return status == null ? List.of() : parse(status.childrenOf(SECTION));
  }

  /**
   * Returns the {@code <events>} element of a status section, creating it if necessary. A new
   * element is inserted first, so that its position is the same on every member.
   */
  public static Element sectionOf(Element status) {
    Element section = status.child(SECTION);
    return section == null ? status.insert(0, new Element(SECTION)) : section;
  }

  /** Parses {@code <event>} elements, and returns the entries of known types, oldest first. */
  public static List<RecordedEvent> parse(List<Element> elements) {
    return elements.stream()
        .filter(element -> TYPES.containsKey(element.get("type")))
        .map(RecordedEvent::of)
        .sorted(Comparator.comparingLong(RecordedEvent::timeMs))
        .toList();
  }

  private static RecordedEvent of(Element element) {
    Type type = TYPES.get(element.get("type"));
    return new RecordedEvent(
        type,
        timeOf(element),
        element.get("node", ""),
        element.get("resource", ""),
        element.get("detail", ""),
        causeOf(element),
        Integers.parse(element.get("term")).orElse(0),
        type == Type.FAILURE ? Failure.of(element) : null);
  }

  /** A failover without another cause is a failure. */
  private static MoveCause causeOf(Element element) {
    return Arrays.stream(MoveCause.values())
        .filter(cause -> cause.name().equals(element.get("cause")))
        .findFirst()
        .orElse(Booleans.isTrue(element.get("failover")) ? MoveCause.FAILURE : null);
  }

  /** Returns whether a failure or the loss of a node caused a stop, demotion or move. */
  public boolean failover() {
    return cause != null && cause.isFailover();
  }

  /** Returns the time of an {@code <event>} element in ms, which also identifies it. */
  public static long timeOf(Element element) {
    return Integers.parse(element.get("time")).orElse(0);
  }

  /** Returns this entry as an {@code <event>} element. */
  public Element toElement() {
    Element event =
        new Element("event")
            .set("type", type.text())
            .set("time", Long.toString(timeMs))
            .set("node", node.isEmpty() ? null : node)
            .set("resource", resource.isEmpty() ? null : resource)
            .set("detail", detail.isEmpty() ? null : detail)
            .set("failover", failover() ? "true" : null)
            .set("cause", cause == null || cause == MoveCause.FAILURE ? null : cause.name())
            .set("term", Long.toString(term));
    return failure == null ? event : failure.addTo(event);
  }

  /** Returns the resource or, for a node event, the node that the entry is about. */
  public String subject() {
    if (type == Type.FENCING_CAUSE || type == Type.FENCING_BEGUN) {
      return String.join(" ", node, resource, detail);
    }
    if (type == Type.CONDITION) {
      return detail;
    }
    return resource.isEmpty() ? node : resource;
  }

  /** Returns a copy with a different time. */
  public RecordedEvent at(long otherMs) {
    return new RecordedEvent(type, otherMs, node, resource, detail, cause, term, failure);
  }
}
