package io.rulemaker.rules.language;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.demand.FencingDemand;
import io.rulemaker.rules.fact.ClusterNode;
import io.rulemaker.rules.fact.NodeKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that policies that try to execute code, run forever, or draw invalid conclusions are
 * rejected.
 */
class HostilePoliciesTest {
  private static final Path FILES =
      Path.of("src/test/resources/io/rulemaker/rules/language/hostile");

  /**
   * Policies with an unknown name or a bad value, which can be detected only with the facts of a
   * cluster.
   */
  private static final Set<String> NEED_CLUSTER_TO_DETECT =
      Set.of("50-parse.drl", "68-conclusion.drl", "71-conclusion.drl", "80-conclusion.drl");

  static Stream<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(FILES)) {
      return files
          .filter(file -> !NEED_CLUSTER_TO_DETECT.contains(file.getFileName().toString()))
          .sorted()
          .toList()
          .stream();
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void rejectsHostilePolicyWithLineNumberWithoutRunningIt(Path file, @TempDir Path proofs)
      throws IOException {
    // Each policy would write a file if it could execute code.
    assertRejected(Files.readString(file).replace("/tmp", proofs.toString()), proofs);
  }

  private static void assertRejected(String text, Path proofs) throws IOException {
    PolicyException refused =
        assertThrows(
            PolicyException.class,
            () -> UserPolicies.compile(List.of(new PolicySource("x.drl", text))));
    for (String problem : refused.problems()) {
      assertTrue(problem.matches("x\\.drl:\\d+: [^\\n]*['\"][^\\n]*; [^\\n]+"), problem);
    }
    try (Stream<Path> written = Files.list(proofs)) {
      assertEquals(List.of(), written.toList());
    }
  }

  /**
   * Returns policies that try to bypass validation. In each, PROOF stands for code that writes a
   * file, and {U+XXXX} stands for a Unicode character.
   */
  static Stream<String> bypassAttempts() throws IOException {
    String text = Files.readString(FILES.resolveSibling("bypass-attempts.txt"));
    return Arrays.stream(text.split("\n====\n")).filter(attempt -> !attempt.isBlank());
  }

  @ParameterizedTest
  @MethodSource("bypassAttempts")
  void rejectsAttemptToBypassValidation(String attempt, @TempDir Path proofs) throws IOException {
    String text =
        Pattern.compile("\\{U\\+(\\w{4})}")
            .matcher(attempt.replace("PROOF", proof(proofs)))
            .replaceAll(code -> Character.toString(Integer.parseInt(code.group(1), 16)));
    assertRejected(text, proofs);
  }

  private static String proof(Path directory) {
    return "java.nio.file.Files.writeString( java.nio.file.Path.of( '"
        + directory.resolve("proof")
        + "' ), 'x' )";
  }

  /**
   * Code in comments or string templates must not run, even though other rule engines expand it.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"@{PROOF}\"",
        "\"${PROOF}\"",
        "\"#{PROOF}\"",
        "\"$n\" + \"; PROOF;\"",
        "\"a\" /* \\u002a/ + PROOF + /* */",
        "\"a\" // \\u000a + PROOF\n",
        "\"a\\nINFO all is well\\u001b[2J\\u202E\\u009b\"",
      })
  void neverExecutesStringContentAndStripsControlCharacters(String reason, @TempDir Path proofs)
      throws Exception {
    String rule =
        "import io.rulemaker.rules.fact.*; import io.rulemaker.rules.demand.*; rule \"r\" when"
            + " ClusterNode( $n : name ) then insertLogical( new FencingDemand( $n, REASON ) );"
            + " end";
    String text = rule.replace("REASON", reason.replace("PROOF", proof(proofs)));
    UserPolicies user = UserPolicies.compile(List.of(new PolicySource("x.drl", text)));
    Object node = new ClusterNode("n1", NodeKind.CLUSTER, true, true, false, false, false);
    FencingDemand demand =
        PolicySet.builtIn().with(user).deriveUser(List.of(node)).of(FencingDemand.class).get(0);
    assertEquals(PolicyStrings.printable(demand.reason()), demand.reason());
    try (Stream<Path> written = Files.list(proofs)) {
      assertEquals(List.of(), written.toList());
    }
  }

  /** A file that is read while being copied or edited may be truncated at any point. */
  @Test
  void acceptsOrCleanlyRejectsTruncatedPolicy() throws PolicyException {
    String text =
        """
        package site; import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.demand.*; import io.rulemaker.rules.place.*;
        rule "r" salience 1 when
          $c : ClusterNode( $n : name, online && !standby, name matches "n[0-9]+" )
          not( Running( node == $n ) or FailCount( node == $n, count > 3 ) )
          forall( Running( $x : node ) ClusterNode( name == $x ) )
          accumulate( Running( $r : resource ); $k : count( $r ); $k > 1 )
          $i : Number( intValue > 2 ) from accumulate( Running( $q : resource ), count( $q ) )
        then
          insertLogical( new NodeBan( "a", $n, "full" ) );
        end
        """;
    UserPolicies.compile(List.of(new PolicySource("x.drl", text)));
    int refused = 0;
    for (int end = 0; end < text.length(); end++) {
      try {
        UserPolicies.compile(List.of(new PolicySource("x.drl", text.substring(0, end))));
      } catch (PolicyException e) {
        refused++;
      }
    }
    assertTrue(refused > text.length() / 2, refused + " of " + text.length());
    PolicySource half = new PolicySource("x.drl", "rule \"x\" when Running( ) end");
    assertThrows(PolicyException.class, () -> UserPolicies.compile(List.of(half)));
  }
}
