package io.rulemaker.rules.sandbox;

import static io.rulemaker.rules.FactBuilder.fact;
import static io.rulemaker.rules.sandbox.ConclusionValidator.validate;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.demand.QuorumDemand;
import io.rulemaker.rules.event.NodeLost;
import io.rulemaker.rules.fact.Quorum;
import io.rulemaker.rules.observe.QuorumLoss;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.Stickiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConclusionValidatorTest {
  @Test
  void rejectsForgedFactsAndEvents() {
    for (Object forged :
        List.of(
            new Quorum(true),
            new NodeLost("n1", 0),
            fact(QuorumLoss.class, "stop").with(QuorumLoss::quorate, QuorumLoss::online),
            "x")) {
      assertThrows(EvaluationException.class, () -> validate(forged), forged.toString());
    }
  }

  @Test
  void normalizesValuesOfConclusion() {
    assertEquals(
        new Stickiness("db", "n1", 1_000_000, "a b"),
        validate(new Stickiness("db", "n1", Integer.MAX_VALUE, "a\nb")));
    assertEquals(
        new LocationScore("db", "n1", -1_000_000, "x"),
        validate(new LocationScore("db", "n1", Integer.MIN_VALUE, "x")));
    assertEquals(new QuorumDemand("freeze"), validate(new QuorumDemand("FREEZE")));
  }

  @Test
  void skipsConclusionWithMissingValue() {
    assertNull(validate(new NodeBan(null, "n1", "x")));
    assertNull(validate(new LocationScore("db", null, 1, "x")));
  }

  @Test
  void allowedConclusionTypesMatchThoseOfOverridableRules() throws IOException {
    Pattern insertion = Pattern.compile("insertLogical\\(\\s*(?:new )?(\\w+)");
    Set<String> concluded = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/resources/io/rulemaker/policies"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.getParent().endsWith("control")) {
          insertion
              .matcher(Files.readString(file))
              .results()
              .forEach(found -> concluded.add(found.group(1)));
        }
      }
    }
    Vocabulary.CONCLUSION_TYPES.forEach(type -> concluded.remove(type.getSimpleName()));
    assertEquals(concluded, new TreeSet<>(ConclusionValidator.BUILT_IN_CONCLUSIONS));
  }
}
