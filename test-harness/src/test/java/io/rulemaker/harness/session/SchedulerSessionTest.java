package io.rulemaker.harness.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.analysis.report.ScoreFormatter;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.WorkingCopy;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.harness.fuzz.CibMutator;
import io.rulemaker.harness.generate.RandomClusters;
import io.rulemaker.harness.generate.ScaleClusters;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.PlacementRecorder;
import io.rulemaker.scheduler.policy.ReadAttributes;
import io.rulemaker.scheduler.policy.ReadNames;
import io.rulemaker.scheduler.transition.GraphXml;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Verifies that an incremental scheduler session makes the same decisions as a fresh scheduler:
 * graph, scores and summary must be identical.
 */
class SchedulerSessionTest {
  private static final long NOW = 1_700_000_000L;

  /**
   * Custom rules that match on the cluster status, so that status changes affect the rule session.
   */
  private static final String RULES =
      """
      package site.session;
      import io.rulemaker.rules.demand.*;
      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.place.*;

      rule "a running resource prefers its node"
      when Running( $r : resource, $n : node )
      then insertLogical( new Stickiness( $r, $n, 7, "runs" ) ); end

      rule "a resource avoids nodes where it failed"
      when FailCount( $r : resource, $n : node, count >= 1 )
      then insertLogical( new LocationScore( $r, $n, -50, "failed" ) ); end

      rule "a stopped resource prefers online nodes"
      when
          ConfiguredResource( $r : id )
          not Running( resource == $r )
          ClusterNode( $n : name, online )
      then insertLogical( new LocationScore( $r, $n, 3, "free" ) ); end

      rule "a node with many failures is fenced"
      when
          ClusterNode( $n : name, online )
          accumulate( FailCount( node == $n, $r : resource ); $failed : count( $r ); $failed >= 2 )
      then insertLogical( new FencingDemand( $n, "failures" ) ); end

      rule "a recently started resource may fail twice"
      when LastStart( $r : resource, seconds < 100 )
      then insertLogical( new FailureLimit( $r, 2 ) ); end
      """;

  private Scheduler scheduler = new Scheduler(PolicySet.builtIn());

  @Test
  @Tag("system")
  void matchesFreshSchedulerWithCustomPolicies() throws CibException, PolicyException {
    UserPolicies rules = UserPolicies.compile(List.of(new PolicySource("session.drl", RULES)));
    scheduler = new Scheduler(PolicySet.builtIn().with(rules));
    changeAtRandom(20);
    matchesFreshSchedulerAfterFailureInLargerCluster();
  }

  @Test
  @Tag("system")
  void matchesFreshSchedulerAfterRandomStatusChanges() throws CibException {
    changeAtRandom(80);
  }

  private void changeAtRandom(int seeds) throws CibException {
    for (long seed = 0; seed < seeds; seed++) {
      Element cib = cluster(seed);
      Random random = new Random(seed);
      CibMutator mutator = new CibMutator(random);
      SchedulerSession session = new SchedulerSession(scheduler);
      long now = NOW;
      for (int step = 0; step < 8; step++) {
        assertSame(session, new ClusterSnapshot(cib, now), "seed " + seed + ", step " + step);
        change(cib.getOrCreateChild("status"), random, mutator);
        now += random.nextInt(100);
      }
    }
  }

  /** Makes a random change to the status section: mutates an element or removes a child. */
  private static void change(Element status, Random random, CibMutator mutator) {
    if (random.nextInt(6) > 0) {
      mutator.change(status);
      return;
    }
    List<Element> parents = new ArrayList<>();
    status.walk(
        element -> {
          if (!element.children().isEmpty()) {
            parents.add(element);
          }
        });
    if (!parents.isEmpty()) {
      Element parent = parents.get(random.nextInt(parents.size()));
      Element dropped = parent.children().get(random.nextInt(parent.children().size()));
      parent.removeChildren(child -> child == dropped);
    }
  }

  @Test
  @Tag("system")
  void matchesFreshSchedulerAfterRandomControllerEvents() throws CibException {
    int decisions = 0;
    for (long seed = 0; seed < 80; seed++) {
      Element cib = cluster(seed);
      SchedulerSession session = new SchedulerSession(scheduler);
      WorkingCopy inWorker = new WorkingCopy();
      int[] decided = {0};
      String name = "seed " + seed;
      Controller.Decider decider =
          snapshot -> {
            decided[0]++;
            Element patched = inWorker.resetTo(snapshot.cib());
            assertEquals(CibWriter.write(snapshot.cib()), CibWriter.write(patched), name);
            return assertSame(
                session,
                new ClusterSnapshot(patched, snapshot.now()),
                name + ", decision " + decided[0]);
          };
      new RandomEvents(new Random(seed), decider, cib).run(40);
      decisions += decided[0];
    }
    assertTrue(decisions > 600, "too few decisions for a meaningful test: " + decisions);
  }

  @Test
  @Tag("system")
  void unreadAttributesChangeNoDecision() throws CibException {
    int changed = 0;
    for (long seed = 0; seed < 150; seed++) {
      Element cib = cluster(seed);
      ClusterSnapshot snapshot = new ClusterSnapshot(cib, NOW);
      List<String> before = new ArrayList<>();
      ReadNames read = ReadAttributes.of(decide(scheduler.observe(snapshot), before).cluster());
      // Any word in the CIB could be the name of an attribute.
      Set<String> names = new TreeSet<>(Set.of("pingd", "probe_complete"));
      cib.child("configuration")
          .walk(each -> each.forEachAttribute((name, value) -> names.add(value)));
      cib.descendants("nvpair").forEach(pair -> names.add(pair.get("name", "")));
      names.removeIf(read::includes);
      Random random = new Random(seed);
      for (NodeState node : NodeState.all(cib)) {
        names.forEach(name -> node.setAttribute(name, "" + random.nextInt(3)));
        changed += names.size();
      }
      List<String> after = new ArrayList<>();
      decide(scheduler.observe(snapshot), after);
      assertEquals(String.join("\n", before), String.join("\n", after), "seed " + seed);
    }
    assertTrue(changed > 10_000, "too few attributes for a meaningful test: " + changed);
  }

  @Test
  void matchesFreshSchedulerAfterFailureInLargerCluster() throws CibException {
    Element cib = ScaleClusters.running(12, 60);
    SchemaUpgrade.upgrade(cib, notice -> {});
    SchedulerSession session = new SchedulerSession(scheduler);
    for (int resource = 0; resource < 60; resource++) {
      ScaleClusters.failMonitor(cib, resource);
      Decision decision = assertSame(session, new ClusterSnapshot(cib, NOW), "rsc" + resource);
      String graph = GraphXml.text(decision.graph());
      assertTrue(graph.contains("operation_key=\"rsc" + resource + "_stop_0\""), graph);
    }
  }

  private Decision assertSame(SchedulerSession session, ClusterSnapshot snapshot, String name) {
    assertTrue(isTree(snapshot.cib()), name + ": an element is shared by two parents");
    List<String> expected = new ArrayList<>();
    decide(scheduler.observe(copy(snapshot)), expected);
    List<String> found = new ArrayList<>();
    Decision decision = decide(session.observe(snapshot, PlacementRecorder.NONE), found);
    assertEquals(String.join("\n", expected), String.join("\n", found), name);
    return decision;
  }

  private Decision decide(Cluster cluster, List<String> lines) {
    Decision decision =
        scheduler.decide(
            cluster, new ScoreFormatter(/* scores= */ true, /* utilization= */ true, lines::add));
    lines.addAll(decision.summary().lines());
    lines.add(GraphXml.text(decision.graph()));
    return decision;
  }

  private static ClusterSnapshot copy(ClusterSnapshot snapshot) {
    return new ClusterSnapshot(unshared(snapshot.cib()), snapshot.now());
  }

  /** An ordinary copy would share the values that were derived from its content. */
  private static Element unshared(Element element) {
    Element copy = element.copyWithoutChildren();
    element.children().forEach(child -> copy.add(unshared(child)));
    return copy;
  }

  /**
   * Returns whether every element has exactly one parent. An element reports its changes to only
   * one parent, so the session would miss changes to a shared element.
   */
  private static boolean isTree(Element element) {
    for (Element child : element.children()) {
      if (child.parent() != element || !isTree(child)) {
        return false;
      }
    }
    return true;
  }

  private static Element cluster(long seed) throws CibException {
    Element cib = RandomClusters.of(seed);
    SchemaUpgrade.upgrade(cib, notice -> {});
    return cib;
  }
}
