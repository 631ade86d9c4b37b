package io.rulemaker.scenarios.replay;

import static io.rulemaker.scenarios.ActionPattern.ANY;

import io.rulemaker.cib.Element;
import io.rulemaker.scenarios.ActionPattern;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.CibQueries;
import java.util.List;
import java.util.stream.IntStream;

/** Matches actions against patterns, in which a group or clone stands for its primitives. */
record ActionMatcher(Element cib) {

  boolean matches(ActionPattern pattern, CompletedAction action) {
    return matches(pattern, action.task(), action.resource(), action.node());
  }

  /** Returns whether an action matches. The resource is empty for fencing. */
  boolean matches(ActionPattern pattern, String task, String resource, String node) {
    return fits(pattern.task(), task)
        && fits(pattern.node(), node)
        && primitives(pattern).stream()
            .anyMatch(id -> fits(id, resource) || ActualState.isInstanceOfResource(id, resource));
  }

  /**
   * Returns whether the actions match the patterns in order, without overlapping. If a pattern
   * names a group, the matching action of every member must follow those of the previous pattern.
   */
  boolean occurInOrder(List<ActionPattern> patterns, List<CompletedAction> actions) {
    int from = 0;
    for (ActionPattern pattern : patterns) {
      int last = -1;
      for (String primitive : primitives(pattern)) {
        ActionPattern member = pattern.withResource(primitive);
        int index = indexOf(member, actions, from);
        if (index < 0 && indexOf(member, actions, 0) >= 0) {
          return false;
        }
        last = Math.max(last, index);
      }
      if (last < 0) {
        return false;
      }
      from = last + 1;
    }
    return true;
  }

  private int indexOf(ActionPattern pattern, List<CompletedAction> actions, int from) {
    return IntStream.range(from, actions.size())
        .filter(index -> actions.get(index).completedBefore() >= from)
        .filter(index -> matches(pattern, actions.get(index)))
        .findFirst()
        .orElse(-1);
  }

  private List<String> primitives(ActionPattern pattern) {
    return CibQueries.primitives(cib, pattern.resource());
  }

  private static boolean fits(String word, String value) {
    return word.equals(ANY) || word.equals(value);
  }
}
