package io.rulemaker.scenarios.explore;

import io.rulemaker.analysis.simulate.ConnectivityAgent;
import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scenarios.Invariant;
import io.rulemaker.scenarios.invariant.NodeAttributes;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.simulator.CibQueries;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The faults and values from which the steps of a run are generated.
 *
 * @param steps the number of random steps in a run
 * @param maxDown the number of nodes that may be impaired at the same time
 * @param attributes the node attributes to change, with their candidate values
 * @param connectivity the primitives that use a connectivity agent
 * @param targets the invariants at whose resources simultaneous faults are aimed
 * @param readsTime whether decisions may depend on how long the cluster has been running
 * @param readsCalendar whether decisions may depend on the time of day or the day of the week
 * @param finalWait a duration that exceeds every limit on downtime
 */
record SearchSpace(
    List<Fault> faults,
    int steps,
    int maxDown,
    Map<String, Set<String>> attributes,
    List<String> connectivity,
    List<Invariant> targets,
    boolean readsTime,
    boolean readsCalendar,
    String finalWait) {

  static SearchSpace of(
      Explorer.Options options, Element cib, List<PolicySource> policies, List<Invariant> all) {
    int members = CibQueries.members(cib).size();
    Map<String, Set<String>> attributes = NodeAttributes.readBy(policies, cib);
    boolean readsCalendar =
        !cib.descendants("date_expression").isEmpty()
            || policies.stream().anyMatch(policy -> policy.text().contains("DecisionTime"));
    long longestMs =
        all.stream()
            .mapToLong(each -> each instanceof Invariant.MaxDowntime max ? max.limitMs() : 0)
            .max()
            .orElse(0);
    Cluster configured =
        new Scheduler(PolicySet.builtIn()).readConfiguration(new ClusterSnapshot(cib, 0));
    List<String> connectivity =
        ConnectivityAgent.of(configured).stream().map(ConnectivityAgent::resource).toList();
    int maxDown = options.maxDown() != null ? options.maxDown() : Math.max(1, (members - 1) / 2);
    return new SearchSpace(
        options.faults().stream()
            .filter(fault -> fault != Fault.ATTRIBUTE || !attributes.isEmpty())
            .filter(fault -> fault != Fault.CONNECTIVITY || !connectivity.isEmpty())
            .sorted()
            .toList(),
        options.steps(),
        maxDown,
        attributes,
        connectivity,
        all.stream().filter(each -> maxDown > 1 && !each.resources().isEmpty()).toList(),
        options.faults().contains(Fault.WAIT) && (readsCalendar || !policies.isEmpty()),
        readsCalendar,
        (longestMs / 1000 + 1) + "s");
  }
}
