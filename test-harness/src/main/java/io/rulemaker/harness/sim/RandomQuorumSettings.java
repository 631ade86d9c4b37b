package io.rulemaker.harness.sim;

import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.scenarios.virtual.RandomChoices;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Chooses random quorum settings. */
final class RandomQuorumSettings {
  private RandomQuorumSettings() {}

  /**
   * Returns random quorum settings: usually {@code two_node} for two members, and occasionally less
   * common options.
   */
  static QuorumCounter.Settings some(List<String> names, RandomChoices random) {
    boolean two = names.size() == 2 && random.percent(80);
    boolean more = names.size() > 1 && !two;
    boolean all = two || more && random.percent(15);
    boolean breaker = more && random.percent(20);
    long windowMs = more && random.percent(20) ? random.between(1_000, 10_000) : 0;
    boolean downscale = more && random.percent(20);
    Map<String, Integer> votes = new TreeMap<>();
    names.forEach(name -> votes.put(name, 1));
    return new QuorumCounter.Settings(votes, two, all, breaker, null, windowMs, downscale);
  }
}
