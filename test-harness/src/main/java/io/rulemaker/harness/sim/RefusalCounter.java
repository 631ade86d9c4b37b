package io.rulemaker.harness.sim;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.Effect;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.Watcher;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts the actions that the leaders' exclusion check refuses, from their log messages. */
final class RefusalCounter implements Watcher {
  private static final Pattern REFUSAL =
      Pattern.compile("refused (\\S+) of (\\S+) on \\S+: possibly active on (\\S+) \\((\\w+)\\).*");

  private final ActualState actualState;
  private final Map<String, Integer> counts = new TreeMap<>();

  RefusalCounter(ActualState actualState) {
    this.actualState = actualState;
  }

  /** Returns the number of refusals by cause: the task, and the state of the first holder. */
  Map<String, Integer> counts() {
    return counts;
  }

  @Override
  public void onEffect(SimulatedService service, Effect effect) {
    if (effect instanceof Effect.Note note) {
      Matcher refusal = REFUSAL.matcher(note.text());
      if (refusal.matches()) {
        count(refusal.group(1), refusal.group(2), refusal.group(3), refusal.group(4));
      }
    }
  }

  private void count(String task, String instance, String holder, String contact) {
    String resource = InstanceIds.stripInstanceNumber(instance);
    Set<String> rivals =
        task.equals("promote")
            ? actualState.promotedNodesOf(resource)
            : actualState.nodesOf(resource);
    String truth = rivals.contains(holder) ? "active there" : "not active there";
    counts.merge("%s, holder %s, %s".formatted(task, contact, truth), 1, Integer::sum);
  }
}
