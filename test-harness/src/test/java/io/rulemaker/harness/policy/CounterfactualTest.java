package io.rulemaker.harness.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Type;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests causes by counterfactual: on random clusters with library policies, removing the factors
 * that a cause names must change the outcome.
 *
 * <p>An outcome can have a second sufficient cause, which appears once the first is removed. The
 * test then removes that one too, and requires that the first cause alone restores the outcome.
 *
 * <p>Set {@code rulemaker.causes.clusters} to test more clusters.
 */
class CounterfactualTest {
  private static final int CLUSTERS = Integer.getInteger("rulemaker.causes.clusters", 30);
  private static final long NOW = 1_800_000_000L;
  private static final int MAX_ROUNDS = 8;
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  /** The library policies, each with the attribute without which its rules never fire. */
  private static final Map<String, String> TRIGGERS =
      new TreeMap<>(
          Map.of(
              "cordon",
              "cordon",
              "licensed-hosts",
              "licence",
              "heavy-apart",
              "weight",
              "spread-evenly",
              "tier",
              "same-site-first",
              "site",
              "manual-failover",
              "auto-failover",
              "promotion-only-with-small-lag",
              "lag"));

  private static PolicySet policies;

  private final List<String> failures = new ArrayList<>();
  private final Map<String, Integer> counts = new TreeMap<>();

  @BeforeAll
  static void compilePolicies() throws Exception {
    List<PolicySource> sources = new ArrayList<>();
    for (String name : TRIGGERS.keySet()) {
      sources.add(
          new PolicySource(
              name + ".drl", Files.readString(Path.of("../docs/library", name, name + ".drl"))));
    }
    policies = PolicySet.of(sources);
  }

  @Test
  void removingNamedFactorsChangesOutcome() throws Exception {
    run(CLUSTERS, UnaryOperator.identity());
    System.out.println(CLUSTERS + " clusters: " + counts);
    failures.forEach(System.out::println);
    assertEquals(0, failures.size(), "causes without an effect");
    assertTrue(counts.get("confirmed directly") > CLUSTERS, counts::toString);
    assertTrue(
        counts.keySet().containsAll(List.of("RULE", "CONSTRAINT", "NODE_STATE")), counts::toString);
  }

  @Test
  void detectsCauseThatNamesWrongRule() throws Exception {
    run(
        10,
        factor ->
            factor.type() != Type.RULE
                ? factor
                : new Factor(
                    Type.RULE,
                    factor.impact(),
                    factor.resource(),
                    factor.nodes(),
                    "",
                    "heavy-apart.drl",
                    0,
                    List.of(),
                    ""));
    assertFalse(failures.isEmpty());
  }

  @Test
  void detectsCauseThatBlamesOnlyNodeAvailability() throws Exception {
    run(10, factor -> Factor.of(Type.NODE_STATE, "", "").with(NODES, List.of()));
    assertFalse(failures.isEmpty());
  }

  private void run(int clusters, UnaryOperator<Factor> distortion) throws CibException {
    for (int seed = 0; seed < clusters; seed++) {
      Element cib = generate(seed);
      Explainer actual = Explainer.of(cib, policies, NOW);
      for (Cause cause : ServiceLocations.causes(actual)) {
        if (cause.what().matches("Restart.*")
            || (cause.what().startsWith("Start") && cause.subject().contains(":"))) {
          continue; // These actions do not choose between nodes.
        }
        List<Factor> named = factors(actual, cause).stream().map(distortion).toList();
        named.forEach(factor -> counts.merge(factor.type().name(), 1, Integer::sum));
        String result = check(cib, actual, cause, named);
        counts.merge(result, 1, Integer::sum);
        if (!result.startsWith("confirmed")) {
          failures.add(
              "seed %s, %s: %s %s".formatted(seed, result, cause.what(), cause.sentence()));
        }
      }
    }
  }

  private static String check(Element cib, Explainer actual, Cause cause, List<Factor> named) {
    String outcome = outcome(actual, cause);
    Element withoutAll = cib.copy();
    Element withoutOthers = cib.copy();
    named.forEach(factor -> remove(factor, actual, withoutAll));
    for (int round = 0; round < MAX_ROUNDS; round++) {
      Explainer changed = Explainer.of(withoutAll.copy(), policies, NOW);
      if (!outcome(changed, cause).equals(outcome)) {
        if (round == 0) {
          return "confirmed directly";
        }
        return outcome(Explainer.of(withoutOthers, policies, NOW), cause).equals(outcome)
            ? "confirmed beside another cause"
            : "not sufficient";
      }
      for (Cause next : ServiceLocations.causes(changed)) {
        if (next.what().equals(cause.what()) && name(next).equals(name(cause))) {
          for (Factor factor : factors(changed, next)) {
            remove(factor, changed, withoutAll);
            remove(factor, changed, withoutOthers);
          }
        }
      }
    }
    return "no effect";
  }

  /** Returns the factors. An outage must be explained on the available nodes, if there are any. */
  private static List<Factor> factors(Explainer explainer, Cause cause) {
    boolean hasNode = explainer.decision().cluster().nodes.stream().anyMatch(Node::available);
    return Stream.concat(cause.origin().stream(), cause.target().stream())
        .filter(each -> !(cause.down() && hasNode && each.type() == Type.NODE_STATE))
        .toList();
  }

  private static String name(Cause cause) {
    return cause.subject().split("[: ]", 2)[0];
  }

  private static String outcome(Explainer explainer, Cause cause) {
    Resource resource = explainer.find(name(cause));
    return explainer.decision().cluster().nodes.stream()
        .filter(node -> !cause.subject().contains(":") || cause.what().contains(node.name))
        .map(node -> explainer.on(resource, node))
        .map(
            standing ->
                (standing.runs() && !cause.subject().endsWith("(promoted)"))
                    + "/"
                    + standing.answer().contains(", promoted"))
        .collect(Collectors.joining(" "));
  }

  /** Removes the input that a factor names, using only its structured fields. */
  private static void remove(Factor factor, Explainer decided, Element cib) {
    Resource owner = decided.find(factor.resource());
    switch (factor.type()) {
      case RULE -> unset(cib, TRIGGERS.get(factor.file().replace(".drl", "")));
      case CONSTRAINT ->
          cib.findAll(each -> factor.name().equals(each.id())).forEach(Element::detach);
      case NODE_STATE -> factor.nodes().forEach(node -> unset(node(cib, node), "standby"));
      case FAILURE -> factor.nodes().forEach(node -> unset(node(cib, node), "fail-count-.*"));
      case BUILT_IN_RULE -> set(resource(cib, owner.top().id), "resource-stickiness", "0");
      case TIE -> {
        for (String node : NODES) {
          if (!node.equals(String.valueOf(owner.placement.initiallyAssigned()))) {
            locate(cib, owner.top().id, node, "1");
          }
        }
      }
      default -> {
        if (factor.name().equals("promotion score")) {
          NODES.forEach(
              node -> set(node(cib, node), "master-m1", factor.nodes().contains(node) ? "1" : "2"));
        } else if (factor.name().equals("target-role")) {
          unset(resource(cib, owner.top().id), "target-role");
        }
      }
    }
  }

  /** Returns a cluster that has converged, and has then been changed in several ways. */
  private static Element generate(int seed) throws CibException {
    SplittableRandom random = new SplittableRandom(seed).split();
    Element cib =
        SmallClusters.cib(seed, NODES, false)
            .set("have-quorum", "1")
            .set("execution-date", "" + NOW);
    unset(cib, "resource-stickiness|failure-timeout");
    List<Element> resources = cib.child("configuration").child("resources").children();
    for (String node : NODES) {
      cib.child("status")
          .add("node_state", node(cib, node).id())
          .set("uname", node)
          .set("in_ccm", "true")
          .set("crmd", "online")
          .set("join", "member")
          .set("expected", "member");
      set(node(cib, node), "master-m1", "" + (10 + 10 * ((NODES.indexOf(node) + seed) % 3)));
      set(node(cib, node), "licences", random.nextBoolean() ? "db" : "other");
    }
    for (Element resource : resources) {
      set(resource, "resource-stickiness", List.of("0", "35", "130").get(random.nextInt(3)));
      if (resource.id().equals("m")) {
        set(resource, "lag-attribute", "lag");
      }
    }
    change(cib, resources, random);
    Simulation simulation =
        new Simulation(
            new Scheduler(policies),
            new SimulationRequest(SimulationRequest.Stage.STATUS, null),
            new SimulationListener() {},
            NOW);
    Optional<Cluster> cluster = Optional.of(simulation.begin(cib));
    for (int i = 0; i < 3; i++) {
      cluster = cluster.flatMap(simulation::advance);
    }
    for (int i = 0; i < 4; i++) {
      change(cib, resources, random);
    }
    return cib;
  }

  private static void change(Element cib, List<Element> resources, SplittableRandom random) {
    String name = NODES.get(random.nextInt(NODES.size()));
    Element node = node(cib, name);
    Element resource = resources.get(random.nextInt(resources.size()));
    switch (random.nextInt(13)) {
      case 0, 1 -> set(node, "standby", "true");
      case 2 -> set(node, "cordon", "true");
      case 3 -> set(resource, "licence", "db");
      case 4 -> resources.stream().limit(2).forEach(each -> set(each, "weight", "heavy"));
      case 5 ->
          resources.stream()
              .filter(each -> !each.is("clone"))
              .forEach(each -> set(each, "tier", "web"));
      case 6 -> NODES.forEach(each -> set(node(cib, each), "site", each.equals(name) ? "a" : "b"));
      case 7 -> set(resource, "auto-failover", "false");
      case 8 -> set(node, "lag", random.nextBoolean() ? "1" : "99");
      case 9 -> set(resource, "target-role", "Stopped");
      case 10 -> set(node, "fail-count-p1#start_0", "INFINITY");
      default ->
          locate(
              cib,
              resource.id(),
              name,
              List.of("-INFINITY", "-70", "310", "INFINITY").get(random.nextInt(4)));
    }
  }

  private static void locate(Element cib, String resource, String node, String score) {
    String id = String.join("_", resource, node, score);
    Element constraints = cib.child("configuration").child("constraints");
    constraints.removeChildren(each -> id.equals(each.id()));
    constraints.add("rsc_location", id).set("rsc", resource).set("node", node).set("score", score);
  }

  private static Element node(Element cib, String name) {
    return cib.findAll(each -> each.is("node") && name.equals(each.get("uname"))).get(0);
  }

  private static Element resource(Element cib, String id) {
    return cib.child("configuration").findAll(each -> id.equals(each.id())).get(0);
  }

  private static void set(Element owner, String name, String value) {
    unset(owner, name);
    Element block =
        owner.getOrCreateChild(owner.is("node") ? "instance_attributes" : "meta_attributes");
    block
        .set("id", "set-" + owner.id())
        .add("nvpair", name + "-" + owner.id())
        .set("name", name)
        .set("value", value);
  }

  private static void unset(Element root, String pattern) {
    root.findAll(each -> each.is("nvpair") && each.get("name").matches(pattern))
        .forEach(Element::detach);
  }
}
