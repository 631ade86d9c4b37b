package io.rulemaker.scenarios;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Sets;
import io.rulemaker.common.yaml.YamlCopy;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.rules.check.WordSuggester;
import io.rulemaker.scenarios.ScenarioReader.WrittenStep;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the other mistakes in a scenario that cannot be read. Binding stops at the first one, so
 * each key of each step is bound alone.
 */
@NullMarked
public final class InvalidSteps {
  private static final String STEPS = "steps";
  private static final String CONFIGURE = "configure";

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record OnlySteps(List<WrittenStep> steps) {}

  private final YamlFile yaml;
  private final Set<String> problems = new LinkedHashSet<>();
  private final List<YamlCopy> valid = new ArrayList<>();

  /** Whether a {@code configure} is invalid, so that the names of later steps are unknown. */
  private boolean configurationUnknown;

  private InvalidSteps(YamlFile yaml) {
    this.yaml = yaml;
  }

  /** Returns an exception that lists the first error of a scenario and all independent ones. */
  public static ScenarioException report(Path file, YamlFile yaml, YamlException first) {
    InvalidSteps search = new InvalidSteps(yaml);
    search.problems.add(first.getMessage());
    Scenario validPart = null;
    try {
      JsonNode steps = yaml.tree().path(STEPS);
      if (steps.isArray()) {
        for (int i = 0; i < steps.size(); i++) {
          search.check("/" + STEPS + "/" + i, steps.get(i));
        }
        validPart = ScenarioReader.bind(file, yaml.withList(STEPS, search.valid));
      }
    } catch (YamlException e) {
      search.problems.add(e.getMessage());
    }
    return new ScenarioException(String.join("\n", search.problems), first, validPart);
  }

  private void check(String at, JsonNode step) {
    Set<String> keys = new LinkedHashSet<>();
    step.fieldNames().forEachRemaining(keys::add);
    Set<String> invalid = new HashSet<>();
    for (String key : keys) {
      try {
        YamlFile alone = only(copy(at, Sets.difference(keys, Set.of(key))));
        ScenarioReader.expectations(
            alone.bind(OnlySteps.class).steps().get(0), alone, "/" + STEPS + "/0");
      } catch (YamlException e) {
        problems.add(e.getMessage());
        invalid.add(key);
        configurationUnknown |=
            key.equals(CONFIGURE) || WordSuggester.of(key, List.of(CONFIGURE)).isPresent();
      }
    }
    try {
      YamlCopy rest = copy(at, invalid);
      YamlFile alone = only(rest);
      ScenarioReader.steps(alone.bind(OnlySteps.class).steps(), alone);
      if (!configurationUnknown) {
        valid.add(rest);
      }
    } catch (YamlException e) {
      if (invalid.isEmpty()) {
        problems.add(e.getMessage());
      }
    }
  }

  private static YamlCopy copy(String at, Set<String> omittedKeys) {
    return new YamlCopy(at, omittedKeys, UnaryOperator.identity());
  }

  private YamlFile only(YamlCopy step) throws YamlException {
    return yaml.withList(STEPS, List.of(step));
  }
}
