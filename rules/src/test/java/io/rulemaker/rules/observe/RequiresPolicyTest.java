package io.rulemaker.rules.observe;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the effective {@code requires} value of a resource (specification CF-41, F-26). */
class RequiresPolicyTest extends PolicyTest {
  RequiresPolicyTest() {
    super(Phase.OBSERVE);
  }

  /**
   * Each row gives the configured value, the conditions that hold, and the expected requirement. An
   * unknown value yields no conclusion.
   */
  @ParameterizedTest
  @CsvSource({
    "nothing, fencing, nothing",
    "quorum, fencing, quorum",
    "fencing, fencing, fencing",
    "fencing, '', fencing",
    "unfencing, fencing, unfencing",
    "unfencing, fencing device, quorum",
    "unfencing, '', quorum",
    "luck, fencing, ",
    "'', device unfencing fencing, quorum",
    "'', remote unfencing fencing, quorum",
    "'', remote ignored, quorum",
    "'', unfencing fencing ignored, unfencing",
    "'', unfencing ignored, quorum",
    "'', fencing ignored, fencing",
    "'', ignored, nothing",
    "'', '', quorum"
  })
  void derivesRequirementFromSettingAndClusterOptions(
      String requires, String facts, String required) {
    List<String> holds = List.of(facts.split(" "));
    Given setting =
        given(
            new RequiresSetting(
                requires,
                holds.contains("device"),
                holds.contains("remote"),
                holds.contains("unfencing"),
                holds.contains("fencing"),
                holds.contains("ignored")));
    if (required == null) {
      setting.derivesNo(Requirement.class);
    } else {
      setting.derives(new Requirement(required));
    }
  }
}
