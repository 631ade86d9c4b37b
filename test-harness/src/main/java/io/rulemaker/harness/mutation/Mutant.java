package io.rulemaker.harness.mutation;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A change to the source code that removes one safeguard of the member protocol.
 *
 * @param section the anchor of the heading in {@code protocol.md} that states the safeguard
 * @param witness whether to simulate only clusters with a witness
 * @param executors whether to simulate only clusters with executors
 * @param bus the only bus to simulate; null for either
 * @param run the kind of simulation: faults, liveness, disturbances or plans
 * @param test the scripted test to run if no seed notices the mutant, as {@code Class#method}; or
 *     null
 * @param reason why no seed can notice the mutant, so that only its test runs; or null
 */
public record Mutant(
    String name,
    String safeguard,
    String section,
    List<Edit> edits,
    boolean witness,
    boolean executors,
    String bus,
    String run,
    String test,
    String reason) {
  /** Replaces one passage in the source file of a class. Matching ignores all whitespace. */
  public record Edit(@JsonProperty("class") String className, String find, String replace) {
    public Edit {
      require(
          className != null && find != null && replace != null,
          "an edit requires 'class', 'find' and 'replace'");
    }

    List<MatchResult> matchesIn(String source) {
      String regex =
          find.codePoints()
              .filter(each -> !Character.isWhitespace(each))
              .mapToObj(each -> Pattern.quote(Character.toString(each)))
              .collect(Collectors.joining("\\s*"));
      return Pattern.compile(regex).matcher(source).results().toList();
    }
  }

  public Mutant {
    run = Objects.requireNonNullElse(run, "faults");
    require(name != null && name.matches("[a-z0-9]+(-[a-z0-9]+)*"), "'name' must be kebab-case");
    require(
        safeguard != null && section != null && edits != null && !edits.isEmpty(),
        "a mutant requires 'safeguard', 'section' and 'edits'");
    require(bus == null || bus.matches("jgroups|kafka"), "'bus' must be jgroups or kafka");
    require(
        run.matches("faults|liveness|disturbances|plans"),
        "'run' must be faults, liveness, disturbances or plans");
    require(!(witness && run.equals("liveness")), "'witness' does not apply to liveness runs");
    require(test == null || test.matches("[\\w.]+#\\w+"), "'test' must have the form Class#method");
    require(reason == null || test != null, "'reason' requires 'test'");
  }

  String testClass() {
    return test.substring(0, test.indexOf('#'));
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }
}
