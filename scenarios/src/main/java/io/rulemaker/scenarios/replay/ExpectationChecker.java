package io.rulemaker.scenarios.replay;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.scenarios.Check;
import io.rulemaker.scenarios.Expectation;
import io.rulemaker.scenarios.Expectation.Because;
import io.rulemaker.scenarios.Expectation.Believed;
import io.rulemaker.scenarios.Expectation.Counted;
import io.rulemaker.scenarios.Expectation.Disabled;
import io.rulemaker.scenarios.Expectation.Done;
import io.rulemaker.scenarios.Expectation.FailCount;
import io.rulemaker.scenarios.Expectation.Fenced;
import io.rulemaker.scenarios.Expectation.Flagged;
import io.rulemaker.scenarios.Expectation.NodeState;
import io.rulemaker.scenarios.Expectation.NotBefore;
import io.rulemaker.scenarios.Expectation.NotDone;
import io.rulemaker.scenarios.Expectation.NothingMoved;
import io.rulemaker.scenarios.Expectation.Order;
import io.rulemaker.scenarios.Expectation.Placement;
import io.rulemaker.scenarios.Expectation.Promoted;
import io.rulemaker.scenarios.Expectation.Quorum;
import io.rulemaker.scenarios.Expectation.Running;
import io.rulemaker.scenarios.Expectation.Within;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.CibQueries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Compares the expectations of a step with the state of the cluster. */
record ExpectationChecker(
    ActualState actualState,
    View view,
    Element cib,
    StepLog log,
    Set<String> fenced,
    boolean quorate) {
  Check check(Expectation expectation) {
    if (expectation instanceof Placement e) {
      return places(e, nodes(e.nodes()), found -> e.nodes().equals(new TreeSet<>(found)));
    }
    if (expectation instanceof Counted e) {
      return counted(e);
    }
    if (expectation instanceof Disabled e) {
      boolean disabled =
          PolicyRecord.of(cib).disabled().stream().anyMatch(p -> e.matches(p.file()));
      String actual = e.file() + (disabled ? " is disabled" : " is not disabled");
      return outcome(e.line(), e.file() + " is disabled", actual);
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

  private Check actions(Expectation expectation) {
    if (expectation instanceof Done e) {
      boolean met =
          log.actions().stream().anyMatch(action -> matcher().matches(e.pattern(), action));
      return new Check(e.line(), "done: " + e.pattern(), met ? "done" : describeActions(), met);
    }
    if (expectation instanceof NotDone e) {
      List<CompletedAction> found =
          log.actions().stream().filter(action -> matcher().matches(e.pattern(), action)).toList();
      return new Check(e.line(), "not done: " + e.pattern(), "done: " + found, found.isEmpty());
    }
    if (expectation instanceof Order e) {
      String expected =
          "in this order: "
              + e.patterns().stream().map(String::valueOf).collect(Collectors.joining(", "));
      return new Check(
          e.line(),
          expected,
          describeActions(),
          matcher().occurInOrder(e.patterns(), log.actions()));
    }
    if (expectation instanceof NothingMoved e) {
      String expected = e.expected() ? "nothing moved" : "something moved";
      return new Check(e.line(), expected, describeActions(), changes().isEmpty() == e.expected());
    }
    if (expectation instanceof Within e) {
      return within(e);
    }
    if (expectation instanceof NotBefore e) {
      long ms = log.firstChangeBeganMs();
      String actual = "the first action began after " + seconds(ms);
      return new Check(e.line(), "no action before " + seconds(e.ms()), actual, ms >= e.ms());
    }
    throw new IllegalArgumentException("Unsupported expectation: " + expectation);
  }

  /** Checks a deadline. It is not met if no action ran, or if the last action failed. */
  private Check within(Within e) {
    String expected = "done within " + seconds(e.ms());
    List<CompletedAction> changes = changes();
    if (changes.isEmpty()) {
      return new Check(e.line(), expected, describeActions(), false);
    }
    CompletedAction last = changes.get(changes.size() - 1);
    if (!last.ok()) {
      return new Check(e.line(), expected, "the last action failed: " + last, false);
    }
    long ms = log.lastChangeEndedMs();
    return new Check(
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

  private Check counted(Counted e) {
    Set<String> allowed = e.among().nodes();
    Predicate<List<String>> condition =
        found -> found.size() == e.count() && (allowed.isEmpty() || allowed.containsAll(found));
    String among = allowed.isEmpty() ? "the nodes" : nodes(allowed);
    if (e.among() instanceof Placement placement) {
      String instances = e.count() == 1 ? "1 instance" : e.count() + " instances";
      return places(placement, "any of " + among + " with " + instances, condition);
    }
    List<String> found = fenced.stream().sorted().toList();
    String expected = "fenced: " + e.count() + " of " + among;
    return new Check(e.line(), expected, "fenced: " + found, condition.test(found));
  }

  /** Checks that all primitives of a resource are on the same nodes, which meet a condition. */
  private Check places(Placement e, String expected, Predicate<List<String>> condition) {
    String verb = " " + verb(e) + " ";
    List<String> primitives = primitives(e.resource());
    List<List<String>> places = primitives.stream().map(id -> instances(e, id)).distinct().toList();
    String actual =
        places.size() == 1
            ? e.resource() + verb + nodes(places.get(0))
            : primitives.stream()
                .map(primitive -> primitive + verb + nodes(instances(e, primitive)))
                .collect(
                    Collectors.joining("; ", "the members of " + e.resource() + " differ: ", ""));
    boolean met = places.size() == 1 && condition.test(places.get(0));
    return new Check(e.line(), e.resource() + verb + expected, actual, met);
  }

  private static String verb(Placement e) {
    if (e instanceof Believed) {
      return "is reported on";
    }
    if (e instanceof Running) {
      return "runs on";
    }
    return e instanceof Promoted ? "is promoted on" : "runs unpromoted on";
  }

  /** Returns the node of each instance of a primitive that an expectation concerns, sorted. */
  private List<String> instances(Placement e, String primitive) {
    return e instanceof Believed
        ? view.instancesOf(primitive)
        : actualState.instancesOf(
            primitive, each -> e instanceof Running || each.promoted() == (e instanceof Promoted));
  }

  private static String nodes(Collection<String> nodes) {
    return nodes.isEmpty() ? "no node" : String.join(", ", nodes);
  }

  private List<String> primitives(String resource) {
    return CibQueries.primitives(cib, resource);
  }

  private Check because(Because e) {
    List<String> explanations = new ArrayList<>();
    for (Cause why : log.reasons()) {
      boolean concerned =
          why.subject().equals(e.subject())
              || primitives(e.subject()).stream()
                  .anyMatch(
                      p -> ActualState.isInstanceOfResource(p, why.subject().split(" ", 2)[0]));
      if (concerned) {
        explanations.add(why.what() + ": " + why.because());
      }
    }
    log.causes().stream().filter(cause -> cause.contains(e.subject())).forEach(explanations::add);
    String text = e.text().toLowerCase(Locale.ROOT);
    boolean met = explanations.stream().anyMatch(s -> s.toLowerCase(Locale.ROOT).contains(text));
    return new Check(
        e.line(),
        "the explanation for " + e.subject() + " contains: " + e.text(),
        explanations.isEmpty() ? "there is no explanation" : "the explanation is " + explanations,
        met);
  }

  private static Check outcome(int line, String expected, String actual) {
    return new Check(line, expected, actual, expected.equals(actual));
  }
}
