package io.rulemaker.analysis.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.text.ClusterReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code verify} predicts a restart only for the orderings that cause one. */
class CloneRestartWarningTest {
  @ParameterizedTest
  @CsvSource({
    "as bs, 1",
    "as bs symmetrical=true, 1",
    "as bs symmetrical=false, 0",
    "as bs cs, 2",
    "as bs cs symmetrical=no, 0",
    "( as bs ) cs symmetrical=false, 0",
    "as:start bs:stop, 0"
  })
  void warnsOnlyIfTheOrderingRestartsTheClone(String ordering, long warnings) throws CibException {
    String text =
        """
        node n1
        node n2
        primitive a Dummy
        primitive b Dummy
        primitive c Dummy
        clone as a
        clone bs b
        clone cs c
        order o Mandatory: %s
        """
            .formatted(ordering);
    assertEquals(
        warnings,
        ConfigurationVerifier.review(ClusterReader.parse(text, "test", ClusterReader.Status.NONE))
            .stream()
            .filter(problem -> problem.remedy().startsWith("set interleave=true"))
            .count());
  }
}
