package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.config.ExecutorNodes;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reports the configuration that has no effect because an {@code ocf:pacemaker:remote} resource
 * only defines an executor. Does not apply to the remote nodes of a recorded Pacemaker cluster.
 */
record ExecutorCheck(Cluster cluster) {
  private static final Set<String> TRANSLATED = Set.of("target-role", "is-managed", "maintenance");
  private static final String NEVER_RUN = "'%s' defines an executor and is never run, so ";

  void check(Element configuration) {
    for (Element resource : configuration.childrenOf("resources")) {
      // An executor that is being added has no state yet.
      if (cluster.executorConnections.containsKey(resource.id())
          || (cluster.options().isRulemakerCluster() && ExecutorNodes.isConnection(resource))) {
        checkSettings(resource);
        configuration.childrenOf("constraints").stream()
            .filter(constraint -> references(constraint).anyMatch(Predicate.isEqual(resource.id())))
            .forEach(constraint -> report(constraint, resource.id()));
      }
    }
  }

  private void checkSettings(Element connection) {
    List<String> ignored = new ArrayList<>();
    for (Element pair : connection.descendants("nvpair")) {
      String name = pair.get("name", pair.get("id-ref", ""));
      if (!(pair.parent().is("meta_attributes") && TRANSLATED.contains(name))) {
        ignored.add(name);
      }
    }
    connection.descendants("op").forEach(op -> ignored.add("op " + op.get("name")));
    if (!ignored.isEmpty()) {
      cluster.warn(
          Code.IGNORED_SETTING,
          connection,
          NEVER_RUN.formatted(connection.id())
              + "these settings have no effect: "
              + String.join(", ", ignored),
          "remove them, and admit the executor with 'rulemaker cluster invite'");
    }
  }

  /** Returns the IDs that a constraint names, with the members of its tags and templates. */
  private Stream<String> references(Element constraint) {
    return Stream.concat(
            Stream.of("rsc", "with-rsc", "first", "then").map(constraint::get),
            new ConstraintReferences(cluster)
                .sets(constraint).stream()
                    .flatMap(set -> set.children("resource_ref").stream())
                    .map(Element::id))
        .filter(Objects::nonNull)
        .flatMap(
            id ->
                cluster
                    .templates
                    .getOrDefault(id, cluster.tags.getOrDefault(id, List.of(id)))
                    .stream());
  }

  private void report(Element constraint, String executor) {
    String problem = NEVER_RUN.formatted(executor) + "the constraint does not apply to it";
    String remedy = "constrain the resources that run on the executor instead";
    if (constraint.is("rsc_ticket")) {
      // The executor would keep running resources after the ticket has moved to another site.
      cluster.error(Code.NO_EFFECT, constraint, problem, remedy);
    } else {
      cluster.warn(Code.NO_EFFECT, constraint, problem, remedy);
    }
  }
}
