package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.sim.InterleavingExplorer.ExplorationCase;
import io.rulemaker.harness.sim.InterleavingExplorer.Fault;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Verifies that a two-member cluster survives a fault no matter which message is delayed. */
@Tag("system")
class InterleavingExplorerTest {
  @ParameterizedTest
  @EnumSource(names = {"POWER_LOSS", "RESTART"})
  void survivesFaultWithAnySingleMessageDelayed(Fault fault) {
    List<String> problems = new CopyOnWriteArrayList<>();
    InterleavingExplorer.Result result =
        InterleavingExplorer.run(new ExplorationCase(2, fault, 1), 1, problems::add);
    assertEquals(List.of(), problems);
    assertTrue(result.distinct() > 10, result::toString);
  }
}
