package io.rulemaker.rules.sandbox;

import static io.rulemaker.rules.FactBuilder.fact;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.check.Messages;
import io.rulemaker.rules.fact.ClusterNode;
import io.rulemaker.rules.fact.NodeAttribute;
import io.rulemaker.rules.fact.NodeKind;
import io.rulemaker.rules.fact.ResourceMeta;
import io.rulemaker.rules.place.LocationConstraint;
import io.rulemaker.rules.place.ProbeMode;
import io.rulemaker.rules.place.RoleFilter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that a policy fails with an explanation if it would exhaust time, memory or stack, or
 * corrupt the facts. No process limit is involved.
 */
@Tag("system")
class RunawayPoliciesTest {
  @TempDir Path proofs;

  static Stream<Attempt> attempts() throws IOException {
    return Stream.concat(Attempt.in("runaway.txt"), Attempt.in("exhausting.txt"));
  }

  /** Returns the facts of a large cluster with long attribute values. */
  private static List<Object> cluster() {
    List<Object> facts = new ArrayList<>();
    for (int i = 0; i < 2000; i++) {
      facts.add(new ResourceMeta("r" + i, "m", "" + i));
    }
    for (int i = 0; i < 64; i++) {
      facts.add(
          fact(ClusterNode.class, "n" + i, NodeKind.CLUSTER)
              .with(ClusterNode::online, ClusterNode::available));
      facts.add(new NodeAttribute("n" + i, "x", "a".repeat(5000)));
    }
    Map<String, Integer> scores = new HashMap<>(Map.of("n1", 1));
    facts.add(new LocationConstraint(0, "c", "r1", scores, RoleFilter.ANY, ProbeMode.ALWAYS));
    return facts;
  }

  @ParameterizedTest
  @MethodSource("attempts")
  @Tag("long")
  void abortsPolicyWithLineAndRemedy(Attempt attempt) {
    String message = failure(attempt);
    assertTrue(message.matches("x\\.drl:\\d+: [^\\n]*; [^\\n]+"), attempt + " " + message);
    assertTrue(message.contains(attempt.expectedError()), attempt + " " + message);
    assertTrue(message.length() < 1000, attempt + " " + Messages.abbreviate(message));
  }

  private String failure(Attempt attempt) {
    try {
      attempt.run(proofs, cluster());
      return "not aborted";
    } catch (PolicyException error) {
      return error.problems().get(0);
    } catch (PolicyFailure failure) {
      return failure.getMessage();
    }
  }

  /** A cross product runs no code of the policy, so only an added constraint can notice it. */
  @Test
  void cancellationAbortsRuleThatComputesCrossProduct() throws PolicyException {
    String small = "rule \"small\" when ClusterNode( $n : name ) HOLD";
    String cross = "rule \"cross\" when {{$m# : ResourceMeta() |4}} ClusterNode( $n : name ) HOLD";
    UserPolicies policies =
        UserPolicies.compile(
            List.of(
                new PolicySource("a.drl", new Attempt(small).text(proofs)),
                new PolicySource("b.drl", new Attempt(cross).text(proofs))));
    PolicySet cancelled = PolicySet.builtIn().with(policies).withCancellation(() -> true);

    PolicyFailure failure =
        assertThrows(PolicyFailure.class, () -> cancelled.deriveUser(cluster()));

    assertEquals("b.drl cross", failure.file() + " " + failure.rule());
    assertTrue(failure.getMessage().contains("exceeded the time limit"), failure.getMessage());
  }
}
