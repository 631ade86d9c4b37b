package io.rulemaker.rules.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.compiler.Examples.Example;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests query calls within {@code not}, {@code exists}, {@code forall} and {@code accumulate}. */
class NestedQueryTest {
  static List<Example> examples() throws IOException {
    return Examples.read("nested-queries.txt");
  }

  @ParameterizedTest
  @MethodSource("examples")
  void queryReceivesVariablesOfEnclosingConditions(Example example) throws PolicyException {
    assertEquals(example.expected(), Examples.result(example.drl()), example.toString());
  }
}
