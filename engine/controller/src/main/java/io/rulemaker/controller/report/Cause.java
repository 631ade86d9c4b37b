package io.rulemaker.controller.report;

import io.rulemaker.cib.value.Require;
import java.util.List;
import java.util.stream.Stream;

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

  public boolean down() {
    return DOWN.equals(what);
  }

  /** Formats the cause as {@code SUBJECT: REASON}. */
  public String sentence() {
    return subject + ": " + because;
  }
}
