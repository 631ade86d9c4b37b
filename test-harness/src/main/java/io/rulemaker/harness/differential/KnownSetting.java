package io.rulemaker.harness.differential;

import io.rulemaker.cib.Element;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A known difference that can affect the entire decision and is eliminated by changing a setting
 * rather than by removing elements.
 *
 * @param reason why there is a difference
 * @param applies selects the affected clusters
 * @param cure modifies a CIB so that the difference disappears
 */
record KnownSetting(String reason, Predicate<ClusterShape> applies, Consumer<Element> cure)
    implements KnownDifference {
  @Override
  public boolean removeCause(Element cib) {
    boolean applying = applies.test(new ClusterShape(cib));
    if (applying) {
      cure.accept(cib);
    }
    return applying;
  }
}
