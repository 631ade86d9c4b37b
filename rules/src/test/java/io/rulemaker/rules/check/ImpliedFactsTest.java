package io.rulemaker.rules.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which patterns match the facts about groups, clones and inherited settings. */
class ImpliedFactsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "resource == \"db\"",
        "$r : resource==$other",
        "$r == resource",
        "resource in ( \"a\", \"b\" )",
        "resource memberOf $names",
        "$names contains resource",
        "$names.contains( resource )",
        "resource.equals( $r )",
        "this == $fact",
        "implied"
      })
  void patternThatSelectsByNameMatchesImpliedFacts(String constraint) {
    assertEquals(List.of(), ImpliedFacts.restrictions("Running", List.of("!lost", constraint)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "$r : resource",
        "node == $n",
        "node == $event.resource",
        "$resource == node",
        "node == \"resource == implied\"",
        "resource matches \"db.*\"",
        "$names not contains resource",
        "!( resource == \"db\" )",
        "resource != null"
      })
  void patternThatDoesNotSelectByNameSkipsImpliedFacts(String constraint) {
    assertEquals(List.of("!implied"), ImpliedFacts.restrictions("Running", List.of(constraint)));
  }

  @Test
  void excludingResourceExcludesItsParts() {
    assertEquals(
        List.of(
            "!implied",
            "!partOf.contains( $r )",
            "!partOf.contains( \"a\" )",
            "!partOf.contains( $fact.id )"),
        ImpliedFacts.restrictions(
            "Running", List.of("resource != $r", "resource not in ( \"a\", $fact.id )")));
  }

  @Test
  void addsNoConstraintsToTypesWithoutImpliedFacts() {
    assertEquals(List.of(), ImpliedFacts.restrictions("NodeAttribute", List.of("$n : node")));
    assertEquals(List.of(), ImpliedFacts.restrictions("Declared", List.of("resource != $r")));
  }
}
