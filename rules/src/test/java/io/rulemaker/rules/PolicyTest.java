package io.rulemaker.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Base class for policy tests, which are written as {@code given(facts).derives(conclusions)}. Each
 * check inserts the facts in several orders, because a decision must never depend on fact order.
 */
public abstract class PolicyTest {
  /** The policies under test; {@link PolicyMutationTest} removes rules from them. */
  static PolicySet policies = PolicySet.builtIn();

  /** The number of fact orderings that each check tries. */
  static int orders = 3;

  private final Phase phase;

  protected PolicyTest(Phase phase) {
    this.phase = phase;
  }

  /** Returns the policies under test, for tests that do not use {@link #given}. */
  protected static PolicySet policies() {
    return policies;
  }

  /** Starts a check with these facts. */
  protected Given given(Object... facts) {
    return new Given(List.of(facts));
  }

  /** The facts of one check. */
  protected final class Given {
    private final List<Object> facts;

    private Given(List<Object> facts) {
      this.facts = facts;
    }

    /** Checks that the rules draw exactly these conclusions, ignoring other conclusion types. */
    public void derives(Object... expected) {
      Set<Class<?>> types = new HashSet<>();
      Arrays.stream(expected).forEach(fact -> types.add(fact.getClass()));
      assertTrue(types.size() > 0, "specify at least one conclusion, or use derivesNo");
      shuffled(
          conclusions -> {
            Set<Object> actual = new HashSet<>();
            types.forEach(type -> actual.addAll(conclusions.of(type)));
            assertEquals(Set.of(expected), actual);
          });
    }

    /** Checks that the rules draw no conclusion of these types. */
    public void derivesNo(Class<?>... types) {
      shuffled(
          conclusions -> {
            for (Class<?> type : types) {
              assertEquals(List.of(), conclusions.of(type));
            }
          });
    }

    private void shuffled(Consumer<Conclusions> check) {
      List<Object> order = new ArrayList<>(facts);
      for (int seed = 0; seed < orders; seed++) {
        check.accept(policies.derive(phase, order));
        Collections.shuffle(order, new Random(seed));
      }
    }
  }
}
