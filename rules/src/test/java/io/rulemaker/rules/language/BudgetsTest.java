package io.rulemaker.rules.language;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.fact.ClusterNode;
import io.rulemaker.rules.fact.NodeAttribute;
import io.rulemaker.rules.fact.NodeKind;
import io.rulemaker.rules.fact.ResourceMeta;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that a policy is aborted promptly, with an explanation, if it would exhaust time, memory or
 * stack.
 */
class BudgetsTest {
  private static final Path FILE =
      Path.of("src/test/resources/io/rulemaker/rules/language/exhausting.txt");

  private static final String HEAD =
      "package site; import io.rulemaker.rules.fact.*; import io.rulemaker.rules.place.*;"
          + " import io.rulemaker.rules.demand.*;\n";

  private static final Pattern REPEATED = Pattern.compile("\\{\\{(.*?)\\|(\\d+)}}", Pattern.DOTALL);

  static Stream<String> policies() throws IOException {
    return Arrays.stream(Files.readString(FILE).split("\n====\n"));
  }

  /** Returns the facts of a large cluster with long attribute values. */
  private static List<Object> cluster() {
    List<Object> facts = new ArrayList<>();
    for (int i = 0; i < 2000; i++) {
      facts.add(new ResourceMeta("r" + i, "m", "" + i));
    }
    for (int i = 0; i < 64; i++) {
      facts.add(new ClusterNode("n" + i, NodeKind.CLUSTER, true, true, false, false, false));
      facts.add(new NodeAttribute("n" + i, "x", "a".repeat(5000)));
    }
    return facts;
  }

  @ParameterizedTest
  @MethodSource("policies")
  void abortsExpensivePolicyPromptlyWithReason(String policy) {
    String output = assertTimeoutPreemptively(Duration.ofSeconds(60), () -> failureMessage(policy));
    assertTrue(output.matches("x\\.drl:\\d+: [^\\n]*; [^\\n]+"), output);
    assertTrue(output.length() < 1000, output);
  }

  /**
   * Expands a template such as {@code {{$b# : $b@|3}}} into the given number of copies. In each
   * copy, # becomes the 1-based copy number and the at sign becomes the 0-based number.
   */
  private static String repeated(MatchResult part) {
    return IntStream.rangeClosed(1, Integer.parseInt(part.group(2)))
        .mapToObj(i -> part.group(1).replace("#", "" + i).replace("@", "" + (i - 1)))
        .collect(Collectors.joining())
        .replace("$", "\\$");
  }

  private static String failureMessage(String policy) {
    String text = HEAD + REPEATED.matcher(policy).replaceAll(BudgetsTest::repeated);
    try {
      UserPolicies user = UserPolicies.compile(List.of(new PolicySource("x.drl", text)));
      return "not aborted: " + PolicySet.builtIn().with(user).deriveUser(cluster());
    } catch (PolicyException error) {
      return error.problems().get(0);
    } catch (PolicyFailure failure) {
      return failure.getMessage();
    }
  }
}
