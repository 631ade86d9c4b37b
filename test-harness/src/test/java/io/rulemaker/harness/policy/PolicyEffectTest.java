package io.rulemaker.harness.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.harness.generate.RandomClusters;
import io.rulemaker.rules.BuiltInTexts;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.transition.GraphXml;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Verifies the effect of built-in policies by omitting them one at a time. Omitting a policy may
 * change the decision only for random clusters that use the feature it governs.
 */
@Tag("system")
class PolicyEffectTest {
  private static final int CLUSTERS = 60;

  private static String decide(Element cib, PolicySet policies) throws CibException {
    Element copy = cib.copy();
    SchemaUpgrade.upgrade(copy, notice -> {});
    return CibWriter.write(
        GraphXml.write(
            new Scheduler(policies).schedule(new ClusterSnapshot(copy, 1_700_000_000L)).graph()));
  }

  private static boolean mentions(Element cib, Predicate<Element> what) {
    boolean[] found = {false};
    cib.walk(element -> found[0] |= what.test(element));
    return found[0];
  }

  private static boolean isNvpair(Element element, String name) {
    return element.is("nvpair") && name.equals(element.get("name"));
  }

  /**
   * Returns whether an element can cause stickiness. Clones count, because they are sticky by
   * default (CL-1).
   */
  private static boolean mayStick(Element element) {
    return isNvpair(element, "resource-stickiness") || element.is("clone");
  }

  private static boolean hasThreshold(Element element) {
    return element.is("nvpair")
        && (isNvpair(element, "migration-threshold")
            || String.valueOf(element.get("name")).startsWith("fail-count-"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a resource active in one place prefers to stay there | stickiness",
        "a clone of which an instance failed too often on a node is banned from it | threshold",
        "colocation influence defaults to whether the dependent resource is critical | colocation",
        "a location constraint with no role, Started or Unpromoted applies to all roles | location"
      })
  void omittingPolicyAffectsOnlyClustersThatUseItsFeature(String rule, String subject)
      throws CibException {
    Predicate<Element> concerned =
        switch (subject) {
          case "stickiness" -> PolicyEffectTest::mayStick;
          case "threshold" -> PolicyEffectTest::hasThreshold;
          case "colocation" -> element -> element.is("rsc_colocation");
          case "location" -> element -> element.is("rsc_location");
          default -> throw new IllegalArgumentException(subject);
        };
    PolicySet without = PolicySet.builtIn().without(Phase.PLACE, rule);
    int changed = 0;
    for (long seed = 0; seed < CLUSTERS; seed++) {
      Element cib = RandomClusters.of(seed);
      boolean differs = !decide(cib, PolicySet.builtIn()).equals(decide(cib, without));
      if (!mentions(cib, concerned)) {
        assertFalse(differs, "seed " + seed + " changed although it does not use " + subject);
      }
      changed += differs ? 1 : 0;
    }
    assertNotEquals(0, changed, "omitting the policy changed no decision");
  }

  /** Each copy has a cosmetic change, so that it counts as an override of the built-in rule. */
  @Test
  void copiedRulesProduceSameDecisionsAsBuiltInRules() throws CibException, PolicyException {
    List<PolicySource> copies = new ArrayList<>();
    int rules = 0;
    for (Map.Entry<String, String> file : BuiltInTexts.all().entrySet()) {
      if (!file.getKey().startsWith("control/")) {
        String changed = file.getValue().replaceAll("(?m)^then$", "then ;");
        rules += BuiltInTexts.rules(changed).size();
        copies.add(
            new PolicySource(file.getKey(), changed.replace("@ProtectsData", "@EndangersData")));
      }
    }
    PolicySet copied = PolicySet.builtIn().with(UserPolicies.compile(copies));
    assertEquals(rules, copied.changes().size());
    for (long seed = 0; seed < CLUSTERS; seed++) {
      Element cib = RandomClusters.of(seed);
      assertEquals(decide(cib, PolicySet.builtIn()), decide(cib, copied), "seed " + seed);
    }
  }

  /** Custom rules often score every node, including the nodes that bundles create. */
  @Test
  void ruleThatScoresAllNodesDoesNotPlaceUnrelatedResourcesOnBundleNodes()
      throws CibException, PolicyException {
    String text =
        """
        package site;
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.place.*;
        rule "likes all" when ConfiguredResource( $r : id ) ClusterNode( $n : name )
        then insertLogical( new LocationScore( $r, $n, 1000, "all" ) ); end
        """;
    PolicySet likesAll =
        PolicySet.builtIn().with(UserPolicies.compile(List.of(new PolicySource("all.drl", text))));
    int inside = 0;
    for (long seed = 0; seed < 10 * CLUSTERS; seed++) {
      Element cib = RandomClusters.of(seed);
      if (!mentions(cib, element -> element.is("bundle"))) {
        continue;
      }
      SchemaUpgrade.upgrade(cib, notice -> {});
      Cluster cluster =
          new Scheduler(likesAll).schedule(new ClusterSnapshot(cib, 1_700_000_000L)).cluster();
      for (Resource resource : cluster.resources) {
        for (Primitive primitive : resource.primitives()) {
          Node node = primitive.placement.assigned();
          if (node != null && node.isBundleNode()) {
            assertNotNull(primitive.enclosingBundle(), "seed " + seed + ": " + primitive.id);
            assertNotEquals(node.connection().launcher(), primitive, "seed " + seed);
            inside++;
          }
        }
      }
    }
    assertNotEquals(0, inside, "no resource was placed in a bundle");
  }

  @Test
  void decisionsDoNotDependOnFactOrder() throws CibException {
    for (long seed = 0; seed < CLUSTERS; seed++) {
      Element cib = RandomClusters.of(seed);
      Random random = new Random(seed);
      PolicySet shuffled =
          PolicySet.builtIn()
              .withFactOrder(
                  facts -> {
                    Collections.shuffle(facts, random);
                    return facts;
                  });
      assertEquals(decide(cib, PolicySet.builtIn()), decide(cib, shuffled), "seed " + seed);
    }
  }
}
