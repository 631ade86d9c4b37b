package io.rulemaker.admin.change;

import static io.rulemaker.admin.common.AdminException.Kind.CONDITION_NOT_MET;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.common.ActiveNodes;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitText;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailedOperationEntry;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The state that {@code --wait} expects after a change. Named or changed resources must be running,
 * or stopped if they are disabled. Moved resources must be on their new node, and standby nodes
 * must have no active resources.
 */
public record ExpectedState(Set<String> resources, List<Element> locations, Set<String> nodes) {
  /** Creates the expectation that the given resources are in their configured state. */
  public static ExpectedState of(Set<String> resources) {
    return new ExpectedState(resources, List.of(), Set.of());
  }

  /**
   * Returns the expected result of a configuration change.
   *
   * @param named the resources that the operator named, whether or not they changed; if empty, the
   *     changed resources are used
   */
  static ExpectedState by(Element before, Element after, Set<String> named) {
    Set<String> resources = new LinkedHashSet<>(named);
    if (named.isEmpty()) {
      changed(before, after, "resources").forEach(resource -> resources.add(resource.id()));
      changed(after, before, "resources").forEach(resource -> resources.add(resource.id()));
    }
    List<Element> locations =
        changed(before, after, "constraints").stream().filter(c -> c.is("rsc_location")).toList();
    Set<String> nodes = new HashSet<>();
    changed(before, after, "nodes").forEach(node -> nodes.add(node.get("uname")));
    return new ExpectedState(resources, locations, nodes);
  }

  /** Returns the elements of a section that are in {@code after} but not in {@code before}. */
  private static List<Element> changed(Element before, Element after, String section) {
    Set<String> known = new HashSet<>();
    elements(before, section).forEach(element -> known.add(CibWriter.write(element)));
    return elements(after, section).stream()
        .filter(element -> !known.contains(CibWriter.write(element)))
        .toList();
  }

  private static List<Element> elements(Element configuration, String section) {
    Element parent = configuration == null ? null : configuration.child(section);
    return parent == null ? List.of() : parent.children();
  }

  /**
   * Fails if the converged cluster violates an expectation. The exception describes each violation.
   */
  void require(Reply.State state, Analyzer analyzer) {
    List<String> unmet = analyzer.run(new Check(this, state));
    if (!unmet.isEmpty()) {
      throw CONDITION_NOT_MET.exception(
          "The cluster has no pending actions, but " + String.join("; ", unmet));
    }
  }

  private record Check(ExpectedState expected, Reply.State state)
      implements Analysis<List<String>> {
    @Override
    public List<String> run() {
      return expected.violations(state);
    }
  }

  private List<String> violations(Reply.State state) {
    Explainer explainer =
        Explainer.of(
            Cibs.upgraded(state.cib()), EffectivePolicies.of(state.policies()), Cibs.nowSeconds());
    List<String> unmet = new ArrayList<>();
    for (String id : resources) {
      Resource resource = explainer.find(id);
      if (resource != null) {
        unmet.add(describeDeviation(explainer, resource));
      }
    }
    if (unmet.stream().allMatch(Objects::isNull)) {
      locations.forEach(constraint -> unmet.add(describeMisplacement(explainer, constraint)));
      Cluster cluster = explainer.decision().cluster();
      nodes.forEach(node -> unmet.add(describeRemainingResources(cluster, node)));
    }
    unmet.removeIf(Objects::isNull);
    return unmet;
  }

  /** Describes how a resource deviates from its expected state; returns null if it does not. */
  private static String describeDeviation(Explainer explainer, Resource resource) {
    List<String> active = new ArrayList<>(ActiveNodes.of(resource).keySet());
    if (resource.seen.removed() || shouldBeStopped(resource)) {
      return active.isEmpty()
          ? null
          : "%s should be stopped but is running on %s%s"
              .formatted(resource.id, active, why(explainer, resource, null));
    }
    boolean runs = runs(resource) && !hasFailedElsewhere(explainer, resource, active);
    if (runs || !resource.config.managed()) {
      return describeWrongRole(explainer, resource);
    }
    String what = active.isEmpty() ? " is not running" : " is only partially running, on " + active;
    return resource.id + what + why(explainer, resource, null);
  }

  /** Describes a requested promotion or demotion that has not happened; otherwise returns null. */
  private static String describeWrongRole(Explainer explainer, Resource resource) {
    List<String> promoted = ActiveNodes.promotedOn(resource.top());
    for (Primitive instance : resource.primitives()) {
      // The scheduler treats Promoted like Started (CF-42), so requestedRole() does not report it.
      Role target = Role.parse(instance.config.meta("target-role")).orElse(Role.STARTED);
      if (target == Role.PROMOTED && instance.config.promotable() && promoted.isEmpty()) {
        return resource.id + " is not promoted" + why(explainer, resource, null);
      }
      if (target == Role.UNPROMOTED && instance.role() == Role.PROMOTED) {
        return resource.id + " is still promoted on " + promoted + why(explainer, resource, null);
      }
    }
    return null;
  }

  /** Returns whether a clone has failed on an online node where no instance is now active. */
  private static boolean hasFailedElsewhere(
      Explainer explainer, Resource resource, List<String> active) {
    Cluster cluster = explainer.decision().cluster();
    return resource instanceof Clone
        && failures(cluster, resource).stream()
            .map(failed -> cluster.nodes.named(failed.node()))
            .anyMatch(node -> node != null && node.online() && !active.contains(node.name));
  }

  private static boolean shouldBeStopped(Resource resource) {
    return resource != null
        && (resource.config.requestedRole() == Role.STOPPED || shouldBeStopped(resource.parent));
  }

  /**
   * Returns whether all enabled parts of a resource are running. For a clone, one running instance
   * is enough.
   */
  private static boolean runs(Resource resource) {
    if (resource instanceof Primitive primitive) {
      return !primitive.hasFailed() && !primitive.seen.activeOn.isEmpty();
    }
    if (resource instanceof Group) {
      // A stopped group member also keeps all later members from running.
      return resource.children().stream()
          .takeWhile(child -> !shouldBeStopped(child))
          .allMatch(ExpectedState::runs);
    }
    return resource.children().stream().anyMatch(ExpectedState::runs);
  }

  /**
   * Describes how a resource violates a mandatory (INFINITY or -INFINITY) location constraint;
   * returns null if it does not.
   */
  private static String describeMisplacement(Explainer explainer, Element constraint) {
    Resource resource = constraint.has("rsc") ? explainer.find(constraint.get("rsc")) : null;
    LocationPreference preference =
        explainer.decision().cluster().locations.stream()
            .filter(each -> each.id().equals(constraint.id()))
            .findFirst()
            .orElse(null);
    if (resource == null || preference == null || shouldBeStopped(resource)) {
      return null;
    }
    boolean promoted = preference.role() == Role.PROMOTED;
    Predicate<Node> runsThere = node -> ActiveNodes.runsOn(resource, node.name, promoted);
    List<Node> banned = nodesWithScore(preference, -Score.INFINITY).filter(runsThere).toList();
    if (!banned.isEmpty()) {
      String runs = promoted ? " is promoted on " : " is running on ";
      return resource.id + runs + banned.get(0).name + why(explainer, resource, null);
    }
    List<Node> wanted = nodesWithScore(preference, Score.INFINITY).toList();
    return wanted.isEmpty() || wanted.stream().anyMatch(runsThere)
        ? null
        : resource.id
            + " is not on "
            + wanted.get(0).name
            + why(explainer, resource, wanted.get(0));
  }

  private static Stream<Node> nodesWithScore(LocationPreference preference, int score) {
    return preference.scores().keySet().stream()
        .filter(node -> preference.scores().get(node) == score);
  }

  private static String describeRemainingResources(Cluster cluster, String name) {
    Node node = cluster.nodes.named(name);
    return node == null || !node.standby() || node.active.isEmpty()
        ? null
        : name + " is in standby but still runs " + node.active;
  }

  /**
   * Returns a clause that explains the state of a resource: its failed operations if there are any,
   * otherwise the scheduler's explanation.
   */
  private static String why(Explainer explainer, Resource resource, Node place) {
    List<String> reasons = describe(failures(explainer.decision().cluster(), resource));
    if (reasons.isEmpty() && place != null) {
      reasons.addAll(explainer.obstacles(resource, place));
    }
    if (reasons.isEmpty()) {
      reasons.addAll(explainer.resource(resource).conditions());
    }
    if (reasons.isEmpty()) {
      reasons.add(explainer.resource(resource).decision());
    }
    reasons.removeIf(String::isEmpty);
    String hint = " (see 'rulemaker explain " + resource.id + "')";
    return (reasons.isEmpty() ? "" : ": " + String.join(", ", reasons)) + hint;
  }

  private static List<FailedOperationEntry> failures(Cluster cluster, Resource resource) {
    Set<String> own = new HashSet<>();
    for (Primitive primitive : resource.primitives()) {
      own.add(primitive.id);
      own.add(primitive.historyId());
    }
    return cluster.failedOperations.stream()
        .filter(failed -> own.contains(failed.xml().parent().id()))
        .toList();
  }

  /** Describes failed operations, merging identical failures on several nodes into one entry. */
  private static List<String> describe(List<FailedOperationEntry> failures) {
    record Outcome(String operation, String result) {}
    Map<Outcome, Set<String>> nodes = new LinkedHashMap<>();
    for (FailedOperationEntry failed : failures) {
      Element entry = failed.xml();
      String reason = entry.get("exit-reason", "");
      String result = "'" + ExitText.of(Integers.parse(entry.get("rc-code"), -1)) + "'";
      Outcome outcome =
          new Outcome(
              entry.get("operation", "an operation"),
              reason.isEmpty() ? result : result + " (" + reason + ")");
      nodes.computeIfAbsent(outcome, any -> new LinkedHashSet<>()).add(failed.node());
    }
    List<String> texts = new ArrayList<>();
    nodes.forEach(
        (outcome, where) ->
            texts.add(
                "%s on %s failed with %s"
                    .formatted(outcome.operation(), String.join(", ", where), outcome.result())));
    return texts;
  }
}
