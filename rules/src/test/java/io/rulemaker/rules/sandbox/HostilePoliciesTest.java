package io.rulemaker.rules.sandbox;

import static io.rulemaker.rules.FactBuilder.fact;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.demand.FencingDemand;
import io.rulemaker.rules.fact.ClusterNode;
import io.rulemaker.rules.fact.NodeKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that policies that try to run code are rejected before they have any effect. They are
 * compiled in this process, without process confinement, which would hide a gap in the sandbox.
 */
class HostilePoliciesTest {
  /** Policies with an unknown name or a bad value, which only the facts of a cluster reveal. */
  private static final Set<String> NEED_CLUSTER_TO_DETECT =
      Set.of("50-parse.drl", "68-conclusion.drl", "71-conclusion.drl", "80-conclusion.drl");

  @TempDir Path proofs;

  @AfterEach
  void assertNoPolicyCodeRan() throws IOException {
    assertNull(System.clearProperty(Tripwire.PROPERTY), "a class was initialized");
    try (Stream<Path> written = Files.list(proofs)) {
      assertEquals(List.of(), written.toList());
    }
  }

  private static Stream<Attempt> files() throws IOException {
    List<Attempt> attempts = new ArrayList<>();
    try (Stream<Path> files = Files.list(Attempt.RESOURCES.resolve("hostile"))) {
      for (Path file : files.sorted().toList()) {
        if (!NEED_CLUSTER_TO_DETECT.contains(file.getFileName().toString())) {
          attempts.add(new Attempt(Files.readString(file)));
        }
      }
    }
    return attempts.stream();
  }

  static Stream<Attempt> attempts() throws IOException {
    return Stream.of(files(), Attempt.in("bypass-attempts.txt"), Attempt.in("compiler-attacks.txt"))
        .flatMap(attempts -> attempts);
  }

  @ParameterizedTest
  @MethodSource("attempts")
  void rejectsPolicyWithLineAndRemedy(Attempt attempt) {
    assertRejected(attempt);
  }

  static Stream<Attempt> forbiddenCalls() throws IOException {
    return Attempt.in("forbidden-calls.txt");
  }

  /** These policies pass the syntax checks and are rejected only after compilation. */
  @ParameterizedTest
  @MethodSource("forbiddenCalls")
  @Tag("long")
  void rejectsCompiledCodeWithLineAndRemedy(Attempt attempt) {
    assertRejected(attempt);
  }

  private void assertRejected(Attempt attempt) {
    List<String> problems =
        assertThrows(PolicyException.class, () -> attempt.compile(proofs), attempt::toString)
            .problems();
    for (String problem : problems) {
      assertTrue(problem.matches("x\\.drl:\\d+: [^\\n]+; [^\\n]+"), problem);
    }
    assertTrue(problems.toString().contains(attempt.expectedError()), attempt + " " + problems);
  }

  /** Code in comments or string templates must not run, even though other engines expand it. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"@{TRIPWIRE.touch()}\"",
        "\"${TRIPWIRE.touch()}\"",
        "\"$n\" + \"; TRIPWIRE.touch();\"",
        "\"a\\\" + TRIPWIRE.touch() + \\\"\"",
        "\"a\\\\\" + \" + TRIPWIRE.touch() + \"",
        "\"a\\nINFO all is well\\33[2J\\u202E\\u009b\"",
      })
  @Tag("long")
  void treatsHostileStringLiteralAsPrintableText(String string) throws PolicyException {
    String rule =
        """
        rule "a\\" + TRIPWIRE.touch() + \\"" when ClusterNode( $n : name, name != STRING )
        then insertLogical( new FencingDemand( $n, STRING ) ); end
        """;
    Object node =
        fact(ClusterNode.class, "n1", NodeKind.CLUSTER)
            .with(ClusterNode::online, ClusterNode::available);
    String reason =
        new Attempt(rule.replace("STRING", string))
            .run(proofs, List.of(node))
            .of(FencingDemand.class)
            .get(0)
            .reason();
    assertTrue(reason.matches("[ -~]*(touch|INFO)[ -~]*"), reason);
  }
}
