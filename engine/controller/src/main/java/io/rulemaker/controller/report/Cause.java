package io.rulemaker.controller.report;

import io.rulemaker.cib.value.Require;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why a decision acts on a resource or node, or leaves a service down. Every command, report and
 * event that gives a reason renders this record.
 *
 * @param subject the resource, node or service
 * @param what the action, as in the transition summary, or {@link #DOWN}
 * @param origin why the subject leaves its node, restarts, cannot run or is fenced
 * @param target why its new node won
 * @param because the factors as one sentence
 */
public record Cause(
    String subject, String what, List<Factor> origin, List<Factor> target, String because) {
  /** Marks a service that should run, and is down after the transition. */
  public static final String DOWN = "Down";

  /** The name of the factor that reports a running action. */
  private static final String RUNNING_ACTION = "running-action";

  private static final int MAX_CLAUSES = 6;

  public Cause {
    Require.present(subject, "subject");
    origin = Require.copyOrEmpty(origin, "origin");
    target = Require.copyOrEmpty(target, "target");
  }

  /** Creates a cause, and composes its sentence. */
  public static Cause of(String subject, String what, List<Factor> origin, List<Factor> target) {
    List<String> all =
        Stream.concat(origin.stream(), target.stream()).map(Factor::text).distinct().toList();
    int shown = Math.min(all.size(), MAX_CLAUSES);
    String rest = shown < all.size() ? "; and " + (all.size() - shown) + " more" : "";
    return new Cause(
        subject, what, origin, target, String.join("; ", all.subList(0, shown)) + rest);
  }

  /** Returns this cause with a leading remark about a running action, unless that is null. */
  public Cause withRemark(@Nullable String remark) {
    if (remark == null) {
      return this;
    }
    var factor =
        new Factor(
            Factor.Type.CONDITION,
            Factor.Impact.OTHER,
            "",
            List.of(),
            RUNNING_ACTION,
            "",
            0,
            List.of(),
            remark);
    return of(subject, what, Stream.concat(Stream.of(factor), origin.stream()).toList(), target);
  }

  /** Returns what the action waits for, as a clause; empty if it can begin or is running. */
  public Optional<String> waitReason() {
    return origin.stream()
        .filter(each -> RUNNING_ACTION.equals(each.name()))
        .map(Factor::text)
        .filter(text -> text.startsWith("waits"))
        .findFirst();
  }

  /** Returns this cause with the matches of a regular expression in its origin replaced. */
  public Cause reworded(String regex, String replacement) {
    return of(
        subject,
        what,
        origin.stream()
            .map(each -> each.withText(each.text().replaceAll(regex, replacement)))
            .toList(),
        target);
  }

  public boolean down() {
    return DOWN.equals(what);
  }

  /** Formats the cause as {@code SUBJECT: REASON}. */
  public String sentence() {
    return subject + ": " + because;
  }
}
