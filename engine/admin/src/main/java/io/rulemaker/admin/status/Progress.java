package io.rulemaker.admin.status;

import io.rulemaker.controller.report.Incident;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The position of the last event delivered to an integration. Controller steps have the same
 * numbers on every member, so a new leader can resume where the previous one stopped.
 *
 * @param term the leader term of the step that produced the event; 0 if no event has been delivered
 * @param line the number of the step within that term
 * @param index the index of the event within the step
 * @param incident the ID of the last delivered {@link Incident}; empty for none
 */
public record Progress(long term, long line, int index, String incident) {
  public static final Progress NONE = new Progress(0, 0, 0, "");

  private static final Comparator<Progress> BY_STEP =
      Comparator.comparingLong(Progress::term)
          .thenComparingLong(Progress::line)
          .thenComparingInt(Progress::index);
  private static final Pattern TEXT_FORM =
      Pattern.compile("(\\d{1,18})-(\\d{1,18})-(\\d{1,9})/([0-9TZ:.-]{0,40})");

  /** Creates a position for the event at {@code index} within a controller step. */
  public static Progress at(long term, long line, int index) {
    return new Progress(term, line, index, "");
  }

  /** Returns whether the event at the given position has been delivered. */
  public boolean covers(Progress place) {
    return BY_STEP.compare(place, this) <= 0 && place.incident.compareTo(incident) <= 0;
  }

  /** Merges two positions, keeping the later controller step and the later incident. */
  public Progress and(Progress other) {
    Progress later = BY_STEP.compare(other, this) > 0 ? other : this;
    String last = other.incident.compareTo(incident) > 0 ? other.incident : incident;
    return new Progress(later.term, later.line, later.index, last);
  }

  /** Returns the text form that {@link #parse} reads. */
  public String text() {
    return term + "-" + line + "-" + index + "/" + incident;
  }

  /** Parses the text form; returns {@link #NONE} if it is invalid. */
  public static Progress parse(String text) {
    Matcher parts = TEXT_FORM.matcher(text);
    return parts.matches()
        ? new Progress(
            Long.parseLong(parts.group(1)),
            Long.parseLong(parts.group(2)),
            Integer.parseInt(parts.group(3)),
            parts.group(4))
        : NONE;
  }
}
