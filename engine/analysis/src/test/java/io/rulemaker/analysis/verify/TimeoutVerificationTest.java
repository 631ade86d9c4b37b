package io.rulemaker.analysis.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.config.TimeoutCheck;
import io.rulemaker.scheduler.model.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code verify} reports invalid timeouts and unsafe uses of watchdog fencing. */
class TimeoutVerificationTest {
  @ParameterizedTest
  @CsvSource({
    "loss-detection=200ms, ERROR, invalid loss-detection '200ms'",
    "loss-detection=1h, ERROR, invalid loss-detection '1h'",
    "watchdog-timeout=1s, ERROR, invalid watchdog-timeout '1s'",
    "watchdog-timeout=yes, ERROR, invalid watchdog-timeout 'yes'",
    "stonith-watchdog-timeout=yes, ERROR, invalid stonith-watchdog-timeout 'yes'",
    "stonith-watchdog-timeout=10s no-quorum-policy=ignore, ERROR, cannot be combined",
    "fencing-watchdog-timeout=-1 no-quorum-policy=Ignore, ERROR, cannot be combined",
    "stonith-watchdog-timeout=10s no-quorum-policy=freeze, WARNING, without quorum is reset",
    "stonith-watchdog-timeout=10s no-quorum-policy=demote, WARNING, without quorum is reset"
  })
  void reportsInvalidOrUnsafeSetting(String properties, Problem.Severity severity, String text) {
    List<Problem> problems = ConfigurationVerifier.review(cib(properties));

    assertTrue(
        problems.stream().anyMatch(p -> p.severity() == severity && p.message().contains(text)),
        problems.toString());
  }

  @Test
  void acceptsValidSettings() {
    Element cib = cib("loss-detection=30s stonith-watchdog-timeout=0 no-quorum-policy=ignore");

    assertEquals(List.of(), ConfigurationVerifier.review(cib));
  }

  @Test
  void rejectsTimeoutThatIsTooShortForTransport() {
    assertEquals(
        List.of("invalid loss-detection '500ms'; specify a duration from 1s to 10min"),
        TimeoutCheck.errors(cib("loss-detection=500ms"), 1_000));
  }

  @Test
  void rejectsTimeoutThatDependsOnRule() {
    Element cib = cib("loss-detection=5s");
    Element set = cib.child("configuration").child("crm_config").child("cluster_property_set");
    set.add(new Element("rule").set("id", "at-night"));

    assertTrue(TimeoutCheck.errors(cib, 300).toString().contains("depends on a rule"));
  }

  private static Element cib(String properties) {
    Element cib = new Element("cib");
    Element set =
        cib.getOrCreateChild("configuration")
            .getOrCreateChild("crm_config")
            .add(new Element("cluster_property_set").set("id", "options"));
    for (String property : properties.split(" ")) {
      String[] pair = property.split("=");
      set.add(new Element("nvpair").set("id", pair[0]).set("name", pair[0]).set("value", pair[1]));
    }
    return cib;
  }
}
