package io.rulemaker.harness.differential;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Facts from this scheduler's decision that are needed to explain differences. The decision is
 * computed on first use; if scheduling fails, all results are empty.
 */
final class LocalDecisionFacts {
  private static final Pattern TRIAL =
      Pattern.compile("pcmk__(?:group|primitive)_assign: (\\S+) allocation score on (\\S+): \\S+");

  private static final Pattern SCORE =
      Pattern.compile("pcmk__primitive_assign: (\\S+) allocation score on \\S+: (\\S+)");

  private final Element cib;
  private Optional<LocalSchedulerRunner.Decided> decided;
  private Set<String> retried;
  private Set<String> bound;

  LocalDecisionFacts(Element cib) {
    this.cib = cib;
  }

  private Optional<LocalSchedulerRunner.Decided> decided() {
    if (decided == null) {
      decided = LocalSchedulerRunner.decided(cib);
    }
    return decided;
  }

  /**
   * Returns the IDs, without instance numbers, of resources with an instance whose placement was
   * attempted more than once.
   */
  Set<String> retried() {
    if (retried == null) {
      retried = new HashSet<>();
      Set<String> seen = new HashSet<>();
      for (String line : linesOf(decided())) {
        Matcher trial = TRIAL.matcher(line);
        if (trial.matches() && !seen.add(line.substring(0, trial.end(2)))) {
          retried.add(ClusterShape.withoutInstance(trial.group(1)));
        }
      }
    }
    return retried;
  }

  /** Returns the number of available nodes, including connected remote and guest nodes. */
  int availableNodes() {
    return decided()
        .map(
            own ->
                (int)
                    own.cluster().nodes.stream()
                        .filter(node -> node.available() && !node.isBundleNode())
                        .count())
        .orElse(0);
  }

  /** Returns whether a resource, or any instance of it, is unmanaged. */
  boolean isUnmanaged(String id) {
    return decided().isPresent() && isUnmanaged(decided().get().cluster().resources, id);
  }

  private static boolean isUnmanaged(List<? extends Resource> resources, String id) {
    return resources.stream()
        .anyMatch(
            resource ->
                ClusterShape.withoutInstance(resource.id).equals(id) && !resource.isManaged()
                    || isUnmanaged(resource.children(), id));
  }

  /**
   * Returns the IDs, without instance numbers, of primitives that can run on exactly one node and
   * have a negative score on at least one other, ignoring colocations.
   */
  Set<String> bound() {
    if (bound == null) {
      bound = new HashSet<>();
      Map<String, List<Boolean>> usable = new HashMap<>();
      for (String line : linesOf(LocalSchedulerRunner.decided(withoutColocations()))) {
        Matcher score = SCORE.matcher(line);
        if (score.matches()) {
          usable
              .computeIfAbsent(score.group(1), key -> new ArrayList<>())
              .add(!score.group(2).startsWith("-"));
        }
      }
      usable.forEach(
          (resource, nodes) -> {
            if (nodes.contains(false) && nodes.stream().filter(node -> node).count() == 1) {
              bound.add(ClusterShape.withoutInstance(resource));
            }
          });
    }
    return bound;
  }

  private static List<String> linesOf(Optional<LocalSchedulerRunner.Decided> decided) {
    return decided.map(LocalSchedulerRunner.Decided::scores).orElse(List.of());
  }

  private Element withoutColocations() {
    Element copy = cib.copy();
    List<Element> found = new ArrayList<>();
    copy.walk(
        element -> {
          if (element.is("rsc_colocation")) {
            found.add(element);
          }
        });
    found.forEach(Element::detach);
    return copy;
  }
}
