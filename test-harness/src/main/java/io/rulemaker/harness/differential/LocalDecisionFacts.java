package io.rulemaker.harness.differential;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Facts about Rulemaker's decision that help explain differences from {@code crm_simulate}. The
 * decision is computed on first use; if scheduling fails, all results are empty.
 */
final class LocalDecisionFacts {
  private static final Pattern ATTEMPT =
      Pattern.compile("pcmk__(?:group|primitive)_assign: (\\S+) allocation score on (\\S+): \\S+");

  private static final Pattern SCORE =
      Pattern.compile("pcmk__primitive_assign: (\\S+) allocation score on \\S+: (\\S+)");

  private final Element cib;
  private Decided decided;
  private Set<String> retried;
  private Set<String> pinned;

  /**
   * The nodes, resources and score lines of a decision. The lists are empty if scheduling failed.
   */
  private record Decided(
      List<Node> nodes, List<? extends Resource> resources, List<String> scores) {}

  LocalDecisionFacts(Element cib) {
    this.cib = cib;
  }

  private Decided decided() {
    if (decided == null) {
      decided = decide(cib);
    }
    return decided;
  }

  private static Decided decide(Element cib) {
    List<String> scores = new ArrayList<>();
    try {
      Cluster cluster = LocalSchedulerRunner.decide(cib, scores).cluster();
      return new Decided(cluster.nodes, cluster.resources, scores);
    } catch (CibException | RuntimeException e) {
      return new Decided(List.of(), List.of(), List.of()); // Comparison reports this error.
    }
  }

  /**
   * Returns the IDs, without instance numbers, of resources with an instance whose placement was
   * attempted more than once.
   */
  Set<String> retried() {
    if (retried == null) {
      retried = new HashSet<>();
      Set<String> seen = new HashSet<>();
      for (String line : decided().scores()) {
        Matcher attempt = ATTEMPT.matcher(line);
        if (attempt.matches() && !seen.add(line.substring(0, attempt.end(2)))) {
          retried.add(ClusterShape.withoutInstance(attempt.group(1)));
        }
      }
    }
    return retried;
  }

  /** Returns the number of available nodes, including connected remote and guest nodes. */
  long availableNodes() {
    return decided().nodes().stream()
        .filter(node -> node.available() && !node.isBundleNode())
        .count();
  }

  /** Returns whether a resource, or any instance of it, is unmanaged. */
  boolean isUnmanaged(String id) {
    return isUnmanaged(decided().resources(), id);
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
   * have a negative score on at least one other node, ignoring colocations.
   */
  Set<String> pinned() {
    if (pinned == null) {
      pinned = new HashSet<>();
      Map<String, List<Boolean>> usable = new HashMap<>();
      Element independent = cib.copy();
      independent.descendants("rsc_colocation").forEach(Element::detach);
      for (String line : decide(independent).scores()) {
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
              pinned.add(ClusterShape.withoutInstance(resource));
            }
          });
    }
    return pinned;
  }
}
