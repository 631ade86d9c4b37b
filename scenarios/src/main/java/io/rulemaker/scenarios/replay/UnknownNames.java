package io.rulemaker.scenarios.replay;

import io.rulemaker.scenarios.Expectation;
import io.rulemaker.scenarios.Scenario.Step;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.scenarios.replay.StepRunner.InapplicableStepException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Adds the unknown nodes and resources of the steps that cannot run to a scenario's error. */
@NullMarked
final class UnknownNames {
  /** The meta attributes that can create a node, an instance or a role. */
  private static final Set<String> NAMING_META =
      Set.of("remote-node", "promotable", "globally-unique", "clone-max", "clone-node-max");

  private interface NameCheck {
    void run() throws InapplicableStepException;
  }

  private final String file;
  private final KnownNames names;
  private final Set<String> problems = new LinkedHashSet<>();

  private UnknownNames(String file, KnownNames names) {
    this.file = file;
    this.names = names;
  }

  /** Checks the steps up to the first one that may add names. */
  static ScenarioException addTo(
      ScenarioException error, String file, List<Step> steps, KnownNames names) {
    UnknownNames search = new UnknownNames(file, names);
    search.problems.add(error.getMessage());
    steps.stream().takeWhile(step -> !mayAddNames(step.actions())).forEach(search::check);
    return new ScenarioException(String.join("\n", search.problems), error.getCause());
  }

  static boolean mayAddNames(List<StepAction> actions) {
    return actions.stream()
        .anyMatch(
            action ->
                action instanceof StepAction.Configure
                    || (action instanceof StepAction.SetMeta meta
                        && NAMING_META.contains(meta.name()))
                    || (action instanceof StepAction.During during
                        && mayAddNames(during.events())));
  }

  private void check(Step step) {
    step.actions().forEach(action -> check(step.line(), action));
    for (Expectation expectation : step.expected()) {
      attempt(expectation.line(), () -> names.check(expectation));
    }
  }

  private void check(int line, StepAction action) {
    attempt(line, () -> names.requireResource(action.resource()));
    attempt(line, () -> names.requireNode(action.node()));
    checkNodes(line, action.nodes());
    if (action instanceof StepAction.Cut cut) {
      checkNodes(line, cut.from());
      checkNodes(line, cut.to());
    } else if (action instanceof StepAction.SetMeta meta) {
      meta.resources().forEach(id -> attempt(line, () -> names.requireResource(id)));
    } else if (action instanceof StepAction.During during) {
      attempt(line, () -> names.check(during.action()));
      during.events().forEach(event -> check(line, event));
    }
  }

  private void checkNodes(int line, List<String> nodes) {
    nodes.forEach(node -> attempt(line, () -> names.requireNode(node)));
  }

  private void attempt(int line, NameCheck check) {
    try {
      check.run();
    } catch (InapplicableStepException e) {
      problems.add(file + ":" + line + ": " + e.getMessage());
    }
  }
}
