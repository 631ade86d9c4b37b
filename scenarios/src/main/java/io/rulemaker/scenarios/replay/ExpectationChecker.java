package io.rulemaker.scenarios.replay;

import io.rulemaker.analysis.explain.ExplainedEffect;
import io.rulemaker.cib.Element;
import io.rulemaker.scenarios.Expectation;
import io.rulemaker.scenarios.Expectation.Because;
import io.rulemaker.scenarios.Expectation.Believed;
import io.rulemaker.scenarios.Expectation.Done;
import io.rulemaker.scenarios.Expectation.FailCount;
import io.rulemaker.scenarios.Expectation.Fenced;
import io.rulemaker.scenarios.Expectation.Flagged;
import io.rulemaker.scenarios.Expectation.NodeState;
import io.rulemaker.scenarios.Expectation.NotBefore;
import io.rulemaker.scenarios.Expectation.NotDone;
import io.rulemaker.scenarios.Expectation.NothingMoved;
import io.rulemaker.scenarios.Expectation.Order;
import io.rulemaker.scenarios.Expectation.Promoted;
import io.rulemaker.scenarios.Expectation.Quorum;
import io.rulemaker.scenarios.Expectation.Running;
import io.rulemaker.scenarios.Expectation.Unpromoted;
import io.rulemaker.scenarios.Expectation.Within;
import io.rulemaker.scenarios.virtual.ActualState;
import io.rulemaker.scenarios.virtual.CibQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Compares the expectations of a step with the state of the cluster. */
record ExpectationChecker(
    ActualState actualState,
    View view,
    Element cib,
    StepLog log,
    Set<String> fenced,
    boolean quorate) {
  /** The outcome of checking the expectation on a line of the scenario. */
  record Outcome(int line, String expected, String actual, boolean met) {}

  Outcome check(Expectation expectation) {
    if (expectation instanceof Running e) {
      return places(e.line(), e.resource(), "runs on", e.nodes(), actualState::nodesOf);
    }
    if (expectation instanceof Promoted e) {
      return places(
          e.line(), e.resource(), "is promoted on", e.nodes(), actualState::promotedNodesOf);
    }
    if (expectation instanceof Unpromoted e) {
      return places(e.line(), e.resource(), "runs unpromoted on", e.nodes(), this::unpromotedNodes);
    }
    if (expectation instanceof Believed e) {
      return places(e.line(), e.resource(), "is reported on", e.nodes(), view::nodesOf);
    }
    if (expectation instanceof NodeState e) {
      String actual = String.valueOf(view.nodeState(e.node()));
      return outcome(e.line(), e.node() + " is " + e.state(), e.node() + " is " + actual);
    }
    if (expectation instanceof Fenced e) {
      return outcome(e.line(), "fenced: " + e.nodes(), "fenced: " + new TreeSet<>(fenced));
    }
    if (expectation instanceof Because e) {
      return because(e);
    }
    if (expectation instanceof FailCount e) {
      String what = "fail count of " + e.resource() + " on " + e.node() + ": ";
      String actual = view.failCount(primitives(e.resource()), e.node());
      return outcome(e.line(), what + e.count(), what + actual);
    }
    if (expectation instanceof Flagged e) {
      boolean flagged =
          primitives(e.resource()).stream().anyMatch(p -> view.hasStatusFlag(p, e.flag()));
      String actual = e.resource() + (flagged ? " is " : " is not ") + e.flag();
      return outcome(e.line(), e.resource() + " is " + e.flag(), actual);
    }
    if (expectation instanceof Quorum e) {
      return outcome(
          e.line(), e.quorate() ? "quorate" : "inquorate", quorate ? "quorate" : "inquorate");
    }
    return actions(expectation);
  }

  private Outcome actions(Expectation expectation) {
    if (expectation instanceof Done e) {
      boolean met =
          log.actions().stream().anyMatch(action -> matcher().matches(e.pattern(), action));
      return new Outcome(e.line(), "done: " + e.pattern(), met ? "done" : describeActions(), met);
    }
    if (expectation instanceof NotDone e) {
      List<CompletedAction> found =
          log.actions().stream().filter(action -> matcher().matches(e.pattern(), action)).toList();
      return new Outcome(e.line(), "not done: " + e.pattern(), "done: " + found, found.isEmpty());
    }
    if (expectation instanceof Order e) {
      String expected =
          "in this order: "
              + e.patterns().stream().map(String::valueOf).collect(Collectors.joining(", "));
      return new Outcome(
          e.line(),
          expected,
          describeActions(),
          matcher().occurInOrder(e.patterns(), log.actions()));
    }
    if (expectation instanceof NothingMoved e) {
      String expected = e.expected() ? "nothing moved" : "something moved";
      return new Outcome(
          e.line(), expected, describeActions(), changes().isEmpty() == e.expected());
    }
    if (expectation instanceof Within e) {
      return within(e);
    }
    if (expectation instanceof NotBefore e) {
      long ms = log.firstChangeBeganMs();
      String actual = "the first action began after " + seconds(ms);
      return new Outcome(e.line(), "no action before " + seconds(e.ms()), actual, ms >= e.ms());
    }
    throw new IllegalArgumentException("Unsupported expectation: " + expectation);
  }

  /** Checks a deadline. It is not met if no action ran, or if the last action failed. */
  private Outcome within(Within e) {
    String expected = "done within " + seconds(e.ms());
    List<CompletedAction> changes = changes();
    if (changes.isEmpty()) {
      return new Outcome(e.line(), expected, describeActions(), false);
    }
    CompletedAction last = changes.get(changes.size() - 1);
    if (!last.ok()) {
      return new Outcome(e.line(), expected, "the last action failed: " + last, false);
    }
    long ms = log.lastChangeEndedMs();
    return new Outcome(
        e.line(), expected, "the last action ended after " + seconds(ms), ms <= e.ms());
  }

  private String describeActions() {
    return changes().isEmpty() ? "no actions were executed" : "done: " + changes();
  }

  private List<CompletedAction> changes() {
    return log.actions().stream().filter(CompletedAction::changes).toList();
  }

  private ActionMatcher matcher() {
    return new ActionMatcher(cib);
  }

  private static String seconds(long ms) {
    return ms / 1000.0 + " s";
  }

  private Outcome places(
      int line,
      String resource,
      String verb,
      Set<String> expected,
      Function<String, Set<String>> where) {
    List<String> primitives = primitives(resource);
    List<Set<String>> places = primitives.stream().map(where).distinct().toList();
    String actual =
        places.size() == 1
            ? resource + " " + verb + " " + nodes(new TreeSet<>(places.get(0)))
            : primitives.stream()
                .map(primitive -> primitive + " " + verb + " " + nodes(where.apply(primitive)))
                .collect(Collectors.joining("; ", "the members of " + resource + " differ: ", ""));
    return new Outcome(
        line,
        resource + " " + verb + " " + nodes(expected),
        actual,
        places.equals(List.of(expected)));
  }

  private static String nodes(Set<String> nodes) {
    return nodes.isEmpty() ? "no node" : String.join(", ", nodes);
  }

  private List<String> primitives(String resource) {
    return CibQueries.primitives(cib, resource);
  }

  private Set<String> unpromotedNodes(String primitive) {
    Set<String> nodes = new TreeSet<>(actualState.nodesOf(primitive));
    nodes.removeAll(actualState.promotedNodesOf(primitive));
    return nodes;
  }

  private Outcome because(Because e) {
    List<String> explanations = new ArrayList<>();
    for (ExplainedEffect why : log.reasons()) {
      boolean concerned =
          why.subject().equals(e.subject())
              || primitives(e.subject()).stream()
                  .anyMatch(p -> ActualState.isInstanceOfResource(p, why.subject()));
      if (concerned) {
        explanations.add(why.what() + ": " + why.because());
      }
    }
    log.causes().stream().filter(cause -> cause.contains(e.subject())).forEach(explanations::add);
    String text = e.text().toLowerCase(Locale.ROOT);
    boolean met = explanations.stream().anyMatch(s -> s.toLowerCase(Locale.ROOT).contains(text));
    return new Outcome(
        e.line(),
        "the explanation for " + e.subject() + " contains: " + e.text(),
        explanations.isEmpty() ? "there is no explanation" : "the explanation is " + explanations,
        met);
  }

  private static Outcome outcome(int line, String expected, String actual) {
    return new Outcome(line, expected, actual, expected.equals(actual));
  }
}
